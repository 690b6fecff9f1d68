package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reports the start time and memory of the jar and of the Debian service. It needs the profile {@code deb}. If
 * {@code -Dbeside} names another checkout that was built with that profile, the two take turns.
 */
class StartBench {

    private static final int ROUNDS = 3;

    @TempDir
    Path scratch;

    /** By metric, and then by checkout. */
    private final Map<String, Map<Path, List<Double>>> figures = new LinkedHashMap<>();

    @Test
    void reportsStartTimeAndMemory() throws IOException {
        Map<Path, List<String>> services = new LinkedHashMap<>();
        for (String name : Stream.concat(Stream.of(""), Stream.ofNullable(System.getProperty("beside")))
                .toList()) {
            Path checkout = Path.of(name).toAbsolutePath();
            services.put(checkout, serviceOptions(checkout));
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (Path checkout : services.keySet()) {
                Path data = Files.createTempDirectory(scratch, "data");
                measure(
                        "java -jar, first start",
                        checkout,
                        data,
                        List.of("-jar", checkout + "/target/quiesce.jar", "--server.port=0"));
                measure("Debian service, later start", checkout, data, services.get(checkout));
            }
        }
        figures.forEach(StartBench::print);
    }

    private void measure(String start, Path checkout, Path data, List<String> options) {
        try (Forked engine = Forked.withOptions(data, "start", options)) {
            engine.awaitPort();
            keep(start + ": seconds until ready", checkout, engine.sinceBegun().toMillis() / 1e3);
            keep(start + ": processor seconds", checkout, engine.onProcessor().toMillis() / 1e3);
            keep(start + ": resident MiB", checkout, engine.mostResidentMiB());
        }
    }

    private void keep(String figure, Path checkout, double value) {
        figures.computeIfAbsent(figure, first -> new LinkedHashMap<>())
                .computeIfAbsent(checkout, first -> new ArrayList<>())
                .add(value);
    }

    /** A shared machine changes its speed within minutes, so each ratio is of one round. */
    private static void print(String figure, Map<Path, List<Double>> byCheckout) {
        System.out.println(figure + " " + byCheckout);
        List<List<Double>> values = List.copyOf(byCheckout.values());
        if (values.size() == 2) {
            double[] ratios = IntStream.range(0, ROUNDS)
                    .mapToDouble(
                            round -> values.get(0).get(round) / values.get(1).get(round))
                    .sorted()
                    .toArray();
            System.out.printf(
                    Locale.ROOT,
                    "  ratio: median %.2f, range %.2f to %.2f%n",
                    ratios[ROUNDS / 2],
                    ratios[0],
                    ratios[ROUNDS - 1]);
        }
    }

    /** Archives the classes as the package does, and returns the unit's options. The first start's lab is the inventory. */
    private List<String> serviceOptions(Path checkout) throws IOException {
        Path program = checkout.resolve("target/deb/program");
        String archive = "-XX:SharedArchiveFile="
                + Files.createTempDirectory(scratch, "cache").resolve("classes.jsa");
        String jar = program.resolve("quiesce.jar").toString();
        try (Forked dump = Forked.withOptions(
                scratch,
                "dump",
                List.of(
                        "-Xshare:dump",
                        "-XX:SharedClassListFile=" + program.resolve("classes.list"),
                        archive,
                        "-cp",
                        jar))) {
            assertThat(dump.awaitEnd()).as(dump::output).isZero();
        }
        Stream<String> options = Stream.of(Files.readString(checkout.resolve("src/deb/quiesce.service"))
                        .split("\\s"))
                .filter(word -> word.startsWith("-X") && !word.contains("SharedArchiveFile"));
        return Stream.concat(
                        options,
                        Stream.of(
                                archive,
                                "-jar",
                                jar,
                                "--server.port=0",
                                "--server.address=127.0.0.1",
                                "--quiesce.lab=true",
                                "--quiesce.inventory=data/lab/inventory.yml"))
                .toList();
    }
}
