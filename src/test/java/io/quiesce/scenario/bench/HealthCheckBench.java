package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.FarNodes;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.bench.WhereTimeWent.Nodes;
import io.quiesce.scenario.engines.Forked;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Measures health checks of seven distant nodes, with 20 ms added to each round trip. The first check runs in a fresh
 * process and opens the sessions. The second reuses them.
 *
 * <p>The whole is the run's duration in the engine's history, including the cluster lock, both samples and the vPool
 * probes. It excludes the deliberate pause between the samples, which lets queues grow. At most 2 s of the longest gap
 * between commands are subtracted, so a late sample still counts.
 *
 * <p>A node's time is the time in which it had at least one open command, including opening the session. The lab's
 * nodes share this machine's processors and slow each other down, which affects both sides of the ratio. For
 * comparison, a second test checks one node after the other.
 */
class HealthCheckBench {

    private static final Duration ROUND_TRIP = Duration.ofMillis(20);
    private static final double LARGEST_RATIO = 1.5;
    private static final OperatingSystemMXBean MACHINE = ManagementFactory.getOperatingSystemMXBean();

    @TempDir
    Path directory;

    /** Two checks, and after each the connections opened to each node since the engine started. */
    private record Measured(Nodes first, Nodes second, Map<String, Integer> opened, Map<String, Integer> openedLater) {}

    @Test
    void takesHardlyLongerThanItsSlowestNodeAndOpensOneSessionToEach() throws IOException {
        Measured measured = measure("all nodes at the same time");

        assertThat(measured.opened())
                .hasSize(7)
                .allSatisfy((node, connections) ->
                        assertThat(connections).as("connections to %s", node).isEqualTo(1));
        assertThat(measured.openedLater()).as("after the second check").isEqualTo(measured.opened());
        assertThat(measured.first().ratio()).as("whole / slowest, the first").isLessThanOrEqualTo(LARGEST_RATIO);
        assertThat(measured.second().ratio()).as("whole / slowest, the second").isLessThanOrEqualTo(LARGEST_RATIO);
    }

    /** Proves that the ratio is meaningful: it rises when the nodes are checked one after the other. */
    @Test
    void wouldTakeMuchLongerThanItsSlowestNodeIfOneWaitedForTheOther() throws IOException {
        Measured measured = measure("one node after the other", "--quiesce.work.nodes=1");

        assertThat(measured.second().ratio()).as("whole / slowest").isGreaterThan(LARGEST_RATIO);
    }

    private Measured measure(String how, String... settings) throws IOException {
        double load;
        Run first;
        Run second;
        Map<String, Integer> opened;
        Map<String, Integer> openedLater;
        try (Forked lab = Forked.lab(directory, 0.05)) {
            lab.awaitPort();
            Path far = Files.createDirectory(directory.resolve("far"));
            try (FarNodes nodes = new FarNodes(directory.resolve("lab"), far, ROUND_TRIP);
                    Forked engine = engine(nodes, settings)) {
                int port = engine.awaitPort();
                load = MACHINE.getSystemLoadAverage();
                first = check(port);
                opened = nodes.connections();
                second = check(port);
                openedLater = nodes.connections();
            }
        }
        JdbcClient database = Forked.jdbc(directory);
        Measured measured = new Measured(
                WhereTimeWent.onNodes(database, first.id()),
                WhereTimeWent.onNodes(database, second.id()),
                opened,
                openedLater);
        print(how, load, measured);
        return measured;
    }

    private Forked engine(FarNodes nodes, String... settings) {
        List<String> arguments = new ArrayList<>(List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.datasource.url=" + Forked.database(directory),
                "--quiesce.inventory=" + nodes.inventory(),
                "--quiesce.lab=true"));
        arguments.addAll(List.of(settings));
        return Forked.start(directory, "engine", arguments);
    }

    private static Run check(int port) {
        Map<String, Object> values =
                Map.of("cluster", LabHosts.CLUSTER, "reason", "after the power work", "drainLimit", "PT1M");
        Run run = Run.start(port, "open-vstorage-health-check", values);
        // polls rarely, because frequent requests would distort the measurement
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(run::ended);
        assertThat(run.outcome()).isEqualTo("End_ServicesAndVPoolsAreHealthy");
        return run;
    }

    private static void print(String how, double load, Measured measured) {
        Nodes first = measured.first();
        Nodes second = measured.second();
        System.out.printf(
                Locale.ROOT,
                """

                %d cores, load %.1f at the begin and %.1f at the end; the lab 20 times as fast, %d ms added to a round trip

                a health check, %-24s %10s %12s
                whole run without its pause              %8.2f s %10.2f s
                slowest node's own checks                %8.2f s %10.2f s
                own checks of %d nodes added up           %8.2f s %10.2f s
                whole / slowest                          %8.2f   %10.2f
                connections to each node so far            %s
                                                           %s
                the second by node, s                      %s

                """,
                MACHINE.getAvailableProcessors(),
                load,
                MACHINE.getSystemLoadAverage(),
                ROUND_TRIP.toMillis(),
                how,
                "the first",
                "the second",
                first.whole(),
                second.whole(),
                first.slowest(),
                second.slowest(),
                second.own().size(),
                first.addedUp(),
                second.addedUp(),
                first.ratio(),
                second.ratio(),
                measured.opened().values(),
                measured.openedLater().values(),
                second.own());
    }
}
