package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the start with that of commit 78f94f8c, whose jar {@code -Drelease} names. It needs the profile {@code deb}.
 * The two jars take turns, and the best of each counts, because other programs can only slow them down.
 */
class StartBench {

    private static final int ROUNDS = 4;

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

    @Test
    void startsAndIdlesOnAFractionOfTheRelease() throws IOException, InterruptedException {
        assumeThat(System.getProperty("release")).as("-Drelease").isNotNull();
        Path release = Path.of(System.getProperty("release")).toAbsolutePath();
        List<String> service = serviceOptions();
        Map<String, Double> before = new LinkedHashMap<>();
        Map<String, Double> now = new LinkedHashMap<>();

        for (int round = 0; round < ROUNDS; round++) {
            measure(release, List.of("-Xmx512m", "-jar", release.toString()), before);
            measure(JAR, service, now);
        }
        // side by side, so that changes in the machine's speed affect both alike
        try (Forked earlier = idleEngine(release);
                Forked current = idleEngine(JAR)) {
            earlier.awaitPort();
            current.awaitPort();
            leaveAlone(current, SETTLING);
            Duration earlierBusy = earlier.onProcessor();
            Duration currentBusy = current.onProcessor();
            leaveAlone(current, IDLE);
            before.put(IDLING, earlier.onProcessor().minus(earlierBusy).toMillis() / 1e3);
            now.put(IDLING, current.onProcessor().minus(currentBusy).toMillis() / 1e3);
        }

        now.forEach((figure, seconds) -> System.out.printf(
                Locale.ROOT,
                "%-45s %6.2f s %6.2f s %5.2f%n",
                figure,
                before.get(figure),
                seconds,
                seconds / before.get(figure)));
        assertThat(LIMITS).allSatisfy((figure, limit) -> assertThat(now.get(figure) / before.get(figure))
                .as(figure)
                .isLessThanOrEqualTo(limit));
    }

    private void measure(Path jar, List<String> service, Map<String, Double> best)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(scratch, "start");
        BiConsumer<String, Duration> keep = (figure, took) -> best.merge(figure, took.toMillis() / 1e3, Math::min);
        try (Forked engine =
                Forked.withOptions(directory, "first", List.of("-jar", jar.toString(), "--server.port=0"))) {
            engine.awaitPort();
            keep.accept(READY, engine.sinceBegun());
            keep.accept(PROCESSOR, engine.onProcessor());
        }
        // the lab of the first start is only an inventory now
        List<String> later = new ArrayList<>(service);
        later.addAll(List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--quiesce.lab=true",
                "--quiesce.inventory=data/lab/inventory.yml"));
        try (Forked engine = Forked.withOptions(directory, "later", later)) {
            engine.awaitPort();
            keep.accept(SERVICE, engine.sinceBegun());
        }
        Path runbooks = jar.getParent().resolveSibling("processes");
        keep.accept(LINT, run(List.of("-jar", jar.toString(), "lint", runbooks.toString())));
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
