package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.engines.Forked;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What 40 long patches, each printing a line a second, cost a shutdown on battery and the front page. {@code -Dwarnings=N} makes each print N more. */
class ManyPatchesBench {

    private static final int PATCHES = 40;
    private static final int STREAMS = 50;
    private static final int REPORTS = Integer.getInteger("reports", 9);
    private static final int WARM_UP = 2;

    private static final String CLUSTER = """
            {"name": "%1$s", "stack": "hosts", "reboot": {"patch": "auto"}, "applications": [],
             "nodes": [{"name": "%1$s-1", "role": "primary", "roles": ["primary"], "machineId": "%2$012d", "init": "systemd", "services": []}]}""";

    @TempDir
    Path directory;

    private final List<String> patched = names("patched", PATCHES);
    private final List<String> onBattery = names("battery", WARM_UP + 3 * REPORTS);
    private final Map<String, Instant> reports = new LinkedHashMap<>();
    private int port;

    @Test
    void aShutdownOnBatteryIsHardlyDelayed() throws IOException {
        try (Forked engine = Forked.start(
                directory,
                "engine",
                List.of(),
                List.of(writeClusters()),
                List.of("--server.port=0", "--spring.datasource.url=" + Forked.database(directory)))) {
            port = engine.awaitPort();
            approveInAdvance();
            onBattery.subList(0, WARM_UP).forEach(this::report);
            part(onBattery, 0).forEach(this::report);
            try {
                List<Run> patches = startPatches();
                part(onBattery, 1).forEach(this::report);
                timeFrontPage(patches);
                assertThat(patches).noneMatch(Run::ended);
                // the simulated hosts share the engine's cores, and a patch outlives its run
                patches.forEach(run -> run.abort("operator", "bench"));
                patches.forEach(run -> awaitSlowly(run::ended));
                await().pollDelay(Duration.ofSeconds(20))
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> true);
                part(onBattery, 2).forEach(this::report);
            } finally {
                // the patches would outlive the lab
                patched.forEach(cluster -> new LabHosts(port, cluster).reset());
            }
        }
        List<Long> millis =
                reports.keySet().stream().map(this::untilFirstChange).toList();
        double alone = median(part(millis, 0));
        double beside = median(part(millis, 1));
        double busyHosts = median(part(millis, 2));
        System.out.printf(
                Locale.ROOT,
                "from the report to the first change: %.0f ms alone, %.0f ms beside the runs, %.0f ms beside only their hosts; ratios %.2f and %.2f; all: %s%n",
                alone,
                beside,
                busyHosts,
                beside / alone,
                beside / busyHosts,
                millis);
        assertThat(beside / alone).isLessThan(1.2);
    }

    private static <T> List<T> part(List<T> all, int number) {
        return all.subList(WARM_UP + number * REPORTS, WARM_UP + (number + 1) * REPORTS);
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }

    /** The lab takes its clusters from the whole class path. */
    private Path writeClusters() throws IOException {
        Path root = directory.resolve("more");
        Path folder = Files.createDirectories(root.resolve("lab/clusters"));
        List<String> all = Stream.concat(patched.stream(), onBattery.stream()).toList();
        for (String name : all) {
            Files.writeString(folder.resolve(name + ".json"), CLUSTER.formatted(name, all.indexOf(name) + 1));
        }
        return root;
    }

    private void approveInAdvance() {
        String fields = "ifNotReady=go-on&reason=bench&until=%s&cluster=%s"
                .formatted(LocalDate.now().plusDays(1), String.join("&cluster=", onBattery));
        new Desk(port, "operator").post("/in-advance?" + fields, null);
        new Desk(port, "approver").post("/in-advance/1/approve", null);
    }

    private void report(String cluster) {
        Instant now = Instant.now();
        Desk.Answer answer = new Desk(port, "powersupply").post("/power-failure?cluster=" + cluster, null);
        String id = answer.body().at("/0/run").asText();
        reports.put(id, now);
        awaitSlowly(new Run(port, id, cluster)::ended);
    }

    private List<Run> startPatches() {
        List<Run> runs = new ArrayList<>();
        for (String cluster : patched) {
            new LabHosts(port, cluster)
                    .fault(
                            cluster + "-1",
                            "long-patch",
                            Map.of("packages", 1800, "warnings", Integer.getInteger("warnings", 0)));
            runs.add(Run.start(
                    port,
                    "hosts-reboot-host",
                    Map.of("cluster", cluster, "node", cluster + "-1", "patch", true, "reason", "bench")));
        }
        runs.forEach(Run::approve);
        Desk operator = new Desk(port, "operator");
        runs.forEach(run -> awaitSlowly(() -> operator.get("/api/v1/runs/%s/changes".formatted(run.id()))
                .body()
                .toString()
                .matches("(?s).*(Unpacking package-|dpkg: warning).*")));
        // until the pauses between two polls have grown
        await().pollDelay(Duration.ofSeconds(30)).atMost(Duration.ofMinutes(1)).until(() -> true);
        return runs;
    }

    private void timeFrontPage(List<Run> patches) throws IOException {
        Desk operator = new Desk(port, "operator");
        operator.file("/");
        ExecutorService browsers = Executors.newCachedThreadPool();
        List<CompletableFuture<InputStream>> streams = IntStream.range(0, STREAMS)
                .mapToObj(number -> "/runs/%s/events"
                        .formatted(patches.get(number % PATCHES).id()))
                .map(path -> CompletableFuture.supplyAsync(() -> operator.stream(path), browsers))
                .toList();
        List<Long> millis = new ArrayList<>();
        for (int request = 0; request < 10; request++) {
            long begun = System.nanoTime();
            operator.file("/");
            millis.add(Duration.ofNanos(System.nanoTime() - begun).toMillis());
        }
        System.out.println("the front page while the event streams open, in ms: " + millis);
        for (CompletableFuture<InputStream> stream : streams) {
            stream.join().close();
        }
        browsers.shutdown();
    }

    /** Frequent requests would distort the measurement. */
    private static void awaitSlowly(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(10))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(2))
                .until(condition);
    }

    private long untilFirstChange(String run) {
        OffsetDateTime sent = Forked.jdbc(directory)
                .sql("select min(sent_at) from command where root_id = ? and kind like '%act'")
                .param(run)
                .query(OffsetDateTime.class)
                .single();
        return Duration.between(reports.get(run), sent.toInstant()).toMillis();
    }

    private static double median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
