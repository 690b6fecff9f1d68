package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.bench.WhereTimeWent.Share;
import io.quiesce.scenario.engines.Forked;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/** What memory the application needs, and where a shutdown of the lab spends its time. {@code StartBench} measures the start. */
class ShutdownBench {

    private static final OperatingSystemMXBean MACHINE = ManagementFactory.getOperatingSystemMXBean();
    private static final double LARGEST_OWN_SHARE = 0.15;

    @TempDir
    Path directory;

    @Test
    void fitsIntoItsHeapAndLeavesTheTimeToTheHosts() {
        double load = MACHINE.getSystemLoadAverage();
        Duration start;
        Duration startOnProcessor;
        long afterStart;
        long afterRuns;
        Run cold;
        Run warm;
        try (Forked engine = startEngine(directory)) {
            int port = engine.awaitPort();
            start = engine.sinceBegun();
            startOnProcessor = engine.onProcessor();
            afterStart = engine.mostResidentMiB();
            cold = shutDown(port);
            new LabHosts(port).reset();
            warm = shutDown(port);
            afterRuns = engine.mostResidentMiB();
            assertThat(engine.output()).doesNotContain("OutOfMemoryError");
        }

        JdbcClient database = Forked.jdbc(directory);
        Share first = WhereTimeWent.of(database, cold.id());
        Share second = WhereTimeWent.of(database, warm.id());
        System.out.printf(
                Locale.ROOT,
                """

                %d cores, load %.1f at the begin and %.1f at the end; the lab in the same process, 20 times as fast

                from launch to "Quiesce is ready", new database, new lab   %6.1f s
                processor time of that, all threads                        %6.1f s
                most memory resident, after the start                      %6d MiB
                most memory resident, after two shutdowns, heap 512 MiB    %6d MiB

                a shutdown of the lab          %12s %12s
                whole run                      %10.2f s %10.2f s
                waiting for a decision         %10.2f s %10.2f s
                on the wire                    %10.2f s %10.2f s
                pauses between two looks       %10.2f s %10.2f s
                Quiesce itself                 %10.2f s %10.2f s
                its share of the run           %10.1f %% %10.1f %%
                its share without the pauses   %10.1f %% %10.1f %%

                """,
                MACHINE.getAvailableProcessors(),
                load,
                MACHINE.getSystemLoadAverage(),
                start.toMillis() / 1000.0,
                startOnProcessor.toMillis() / 1000.0,
                afterStart,
                afterRuns,
                "the first",
                "the second",
                first.total(),
                second.total(),
                first.decisions(),
                second.decisions(),
                first.wire(),
                second.wire(),
                first.pauses(),
                second.pauses(),
                first.own(),
                second.own(),
                100 * first.ownOfAll(),
                100 * second.ownOfAll(),
                100 * first.ownWithoutPauses(),
                100 * second.ownWithoutPauses());
        System.out.println(WhereTimeWent.gaps(database, warm.id()));

        assumeThat(load)
                .as("the load of the machine; more than twice its cores and the figures are not its own")
                .isLessThan(2 * MACHINE.getAvailableProcessors());
        assertThat(second.ownOfAll()).as("share of Quiesce itself").isLessThan(LARGEST_OWN_SHARE);
    }

    /** Starts an engine whose lab is 20 times as fast as real hosts. */
    static Forked startEngine(Path directory) {
        return Forked.start(
                directory,
                "engine",
                List.of(
                        "--server.port=0",
                        "--spring.datasource.url=" + Forked.database(directory),
                        "--quiesce.lab-directory=" + directory.resolve("lab"),
                        "--quiesce.lab-pace=0.05"));
    }

    static Run shutDown(int port) {
        Run run = Run.start(port, "open-vstorage-shutdown", ScenarioIT.SHUTDOWN);
        run.approve();
        // polls rarely, because frequent requests would distort the measurement
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(2))
                .until(run::ended);
        assertThat(run.outcome()).isEqualTo("End_EnvironmentIsOff");
        return run;
    }
}
