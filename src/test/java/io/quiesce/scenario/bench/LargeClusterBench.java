package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.SizedCluster;
import io.quiesce.scenario.browser.OurPages;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.scenario.engines.Forked;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** Measures a shutdown with ten times as many volumes, and checks that a browser can open its record. */
class LargeClusterBench {

    private static final List<SizedCluster> CLUSTERS =
            List.of(new SizedCluster("small", 8, 5, 100), new SizedCluster("large", 16, 50, 1000));

    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final double MIB = 1024 * 1024;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @TempDir
    Path directory;

    @Test
    void theCostOfAShutdownGrowsInStepWithItsVolumes() throws IOException {
        Map<String, double[]> figures = new LinkedHashMap<>();
        for (int column = 0; column < CLUSTERS.size(); column++) {
            int at = column;
            measure(CLUSTERS.get(column))
                    .forEach((what, figure) ->
                            figures.computeIfAbsent(what, none -> new double[CLUSTERS.size()])[at] = figure);
        }
        System.out.printf(
                Locale.ROOT,
                "%nload %.1f at the end%n%-34s %10s %10s %8s%n",
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage(),
                "",
                "small",
                "large",
                "growth");
        figures.forEach((what, row) ->
                System.out.printf(Locale.ROOT, "%-34s %10.1f %10.1f %8.1f%n", what, row[0], row[1], row[1] / row[0]));
        double[] processor = figures.get("processor time of the run, s");
        assertThat(processor[1] / processor[0])
                .as("growth of the processor time")
                .isLessThan(12);
    }

    private Map<String, Double> measure(SizedCluster cluster) throws IOException {
        Path own = Files.createDirectory(directory.resolve(cluster.name()));
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("nodes", (double) cluster.nodes());
        figures.put("virtual machines", (double) cluster.machines());
        figures.put("volumes", (double) cluster.volumes());
        List<Path> definition = List.of(SizedCluster.jar(own, List.of(cluster)));
        try (Forked engine = start(own, definition)) {
            engine.awaitPort();
        }
        double data = dumpMiB(own);
        try (Forked engine = start(own, definition)) {
            int port = engine.awaitPort();
            double file = fileMiB(own);
            Duration before = engine.onProcessor();
            long begun = System.nanoTime();
            Run run = shutDown(port, cluster.name());
            figures.put("whole run, s", (System.nanoTime() - begun) / 1e9);
            figures.put(
                    "processor time of the run, s",
                    engine.onProcessor().minus(before).toMillis() / 1e3);
            figures.put("most memory, MiB", (double) engine.mostResidentMiB());
            figures.put("growth of H2's file, MiB", fileMiB(own) - file);
            openRecord(port, run, own, figures);
        }
        figures.put("growth of the data, MiB", dumpMiB(own) - data);
        return figures;
    }

    private static Forked start(Path own, List<Path> definition) {
        return Forked.start(
                own,
                "engine",
                List.of(),
                definition,
                List.of(
                        "--server.port=0",
                        "--spring.datasource.url=" + Forked.database(own),
                        "--quiesce.lab-directory=" + own.resolve("lab"),
                        "--quiesce.lab-pace=0.05"));
    }

    private static Run shutDown(int port, String cluster) {
        Run run = Run.start(port, "open-vstorage-shutdown", Map.of("cluster", cluster, "reason", "a benchmark"));
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> run.tasks().contains("Task_ApprovePlan"));
        run.approve();
        // polls rarely, because frequent requests would distort the measurement
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(5)).until(run::ended);
        assertThat(run.outcome()).isEqualTo("End_EnvironmentIsOff");
        return run;
    }

    private void openRecord(int port, Run run, Path folder, Map<String, Double> figures) throws IOException {
        OurPages pages = new OurPages(browser);
        long begun = System.nanoTime();
        pages.openRecord(port, run, folder);
        figures.put("record, MiB", Files.size(folder.resolve("record.html")) / MIB);
        pages.sees(By.id("state"), "Environment is off");
        pages.waitUntil(page ->
                !page.findElements(By.cssSelector("#commands .q-command")).isEmpty());
        figures.put("record saved and open, s", (System.nanoTime() - begun) / 1e9);
        pages.seesNoError();
    }

    /** The open file is mostly space that H2 has not yet used again. A dump has only the data. */
    private static double dumpMiB(Path folder) throws IOException {
        Path dump = folder.resolve("dump.sql");
        Forked.jdbc(folder).sql("script to '%s'".formatted(dump)).query().listOfRows();
        return Files.size(dump) / MIB;
    }

    private static double fileMiB(Path folder) throws IOException {
        return Files.size(folder.resolve("db.mv.db")) / MIB;
    }
}
