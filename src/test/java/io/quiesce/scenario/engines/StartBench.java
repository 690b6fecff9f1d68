package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the start with that of commit 78f94f8c, whose jar {@code -Drelease} names. It needs the profile {@code deb}.
 * A shared machine changes its speed within a minute, so each ratio is of two consecutive measurements. The median counts.
 */
class StartBench {

    private static final int STARTS = 5;
    private static final int LINTS = 9;

    /** In its first minute, an engine still creates its key, seals, verifies and cleans up. */
    private static final Duration SETTLING = Duration.ofSeconds(75);

    private static final Duration IDLE = Duration.ofMinutes(3);
    private static final Path JAR = Path.of("target/quiesce.jar").toAbsolutePath();
    private static final Path PACKAGED = Path.of("target/deb/program").toAbsolutePath();

    private static final String READY = "java -jar, first start: until ready";
    private static final String PROCESSOR = "java -jar, first start: processor time";
    private static final String IDLING = "idle engine: processor time";
    private static final String SERVICE = "Debian service, later start: until ready";
    private static final String LINT = "lint of the shipped runbooks";
    private static final Map<String, Double> LIMITS =
            Map.of(READY, 0.6, PROCESSOR, 0.45, IDLING, 0.4, SERVICE, 0.45, LINT, 0.8);

    @TempDir
    Path scratch;

    private record Pair(Duration before, Duration now) {
        double ratio() {
            return (double) now.toMillis() / before.toMillis();
        }
    }

    private record StartTime(Duration ready, Duration processor) {}

    private final Map<String, List<Pair>> pairs = new LinkedHashMap<>();

    @Test
    void startsAndIdlesOnAFractionOfTheRelease() throws IOException, InterruptedException {
        assumeThat(System.getProperty("release")).as("-Drelease").isNotNull();
        Path release = Path.of(System.getProperty("release")).toAbsolutePath();

        measureStarts(release);
        for (int round = 0; round < LINTS; round++) {
            keep(LINT, lint(release), lint(JAR));
        }
        measureIdling(release);

        pairs.keySet().forEach(figure -> print("median of " + figure, median(figure)));
        assertThat(LIMITS)
                .allSatisfy((figure, limit) ->
                        assertThat(median(figure).ratio()).as(figure).isLessThanOrEqualTo(limit));
    }

    private void measureStarts(Path release) throws IOException, InterruptedException {
        List<String> service = serviceOptions();
        for (int round = 0; round < STARTS; round++) {
            Path earlier = Files.createTempDirectory(scratch, "earlier");
            Path current = Files.createTempDirectory(scratch, "current");
            StartTime before = start(earlier, List.of("-jar", release.toString()));
            StartTime now = start(current, List.of("-jar", JAR.toString()));
            keep(READY, before.ready(), now.ready());
            keep(PROCESSOR, before.processor(), now.processor());
            keep(
                    SERVICE,
                    laterStart(earlier, List.of("-Xmx512m", "-jar", release.toString())),
                    laterStart(current, service));
        }
    }

    /** The lab of the first start is only an inventory now. */
    private static Duration laterStart(Path directory, List<String> program) {
        return start(
                        directory,
                        program,
                        "--server.address=127.0.0.1",
                        "--quiesce.lab=true",
                        "--quiesce.inventory=data/lab/inventory.yml")
                .ready();
    }

    private static StartTime start(Path directory, List<String> program, String... settings) {
        List<String> line = new ArrayList<>(program);
        line.add("--server.port=0");
        line.addAll(List.of(settings));
        try (Forked engine = Forked.withOptions(directory, "start", line)) {
            engine.awaitPort();
            return new StartTime(engine.sinceBegun(), engine.onProcessor());
        }
    }

    private static Duration lint(Path jar) throws IOException, InterruptedException {
        Path runbooks = jar.getParent().resolveSibling("processes");
        return run(List.of("-jar", jar.toString(), "lint", runbooks.toString()));
    }

    /** Idle engines do not compete for the cores, so both run at once. */
    private void measureIdling(Path release) throws IOException {
        try (Forked earlier = idleEngine(release);
                Forked current = idleEngine(JAR)) {
            earlier.awaitPort();
            current.awaitPort();
            leaveAlone(current, SETTLING);
            Pair busy = new Pair(earlier.onProcessor(), current.onProcessor());
            leaveAlone(current, IDLE);
            keep(
                    IDLING,
                    earlier.onProcessor().minus(busy.before()),
                    current.onProcessor().minus(busy.now()));
        }
    }

    private void keep(String figure, Duration before, Duration now) {
        Pair pair = new Pair(before, now);
        pairs.computeIfAbsent(figure, first -> new ArrayList<>()).add(pair);
        print(figure, pair);
    }

    private Pair median(String figure) {
        List<Pair> sorted = pairs.get(figure).stream()
                .sorted(Comparator.comparingDouble(Pair::ratio))
                .toList();
        return sorted.get(sorted.size() / 2);
    }

    private static void print(String figure, Pair pair) {
        System.out.printf(
                Locale.ROOT,
                "%-55s %6.2f s %6.2f s %6.3f%n",
                figure,
                pair.before().toMillis() / 1e3,
                pair.now().toMillis() / 1e3,
                pair.ratio());
    }

    /** Runs without the optimising compiler, which works for minutes after a start. */
    private Forked idleEngine(Path jar) throws IOException {
        return Forked.jar(jar, Files.createTempDirectory(scratch, "idle"), "idle", List.of("--server.port=0"));
    }

    /** Archives the classes as the package does, and returns the unit's options for Java. */
    private List<String> serviceOptions() throws IOException, InterruptedException {
        String archive = "-XX:SharedArchiveFile=" + scratch.resolve("classes.jsa");
        String jar = PACKAGED.resolve("quiesce.jar").toString();
        run(List.of(
                "-Xshare:dump", "-XX:SharedClassListFile=" + PACKAGED.resolve("classes.list"), archive, "-cp", jar));
        Stream<String> options = Stream.of(
                        Files.readString(Path.of("src/deb/quiesce.service")).split("\\s"))
                .filter(word -> word.startsWith("-X") && !word.contains("SharedArchiveFile"));
        return Stream.concat(options, Stream.of(archive, "-jar", jar)).toList();
    }

    private static Duration run(List<String> arguments) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        Process java = new ProcessBuilder(Stream.concat(Stream.of(Launch.java()), arguments.stream())
                        .toList())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(java.waitFor()).as("%s", arguments).isZero();
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    private static void leaveAlone(Forked engine, Duration time) {
        await().pollDelay(time).atMost(time.multipliedBy(2)).until(engine::isAlive);
    }
}
