package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.engines.Forked;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Shuts the lab's Open vStorage down alone, and beside a patch that prints 10 MB a second. */
class OutputFloodBench {

    private static final int WARNINGS_PER_SECOND = 90_000;
    private static final long MAX_STORED_CHARACTERS = 3L << 20;

    @Test
    void aFloodNeitherSlowsAnotherRunNorFillsTheDatabase(@TempDir Path directory) {
        Run alone;
        Run beside;
        String flood;
        try (Forked engine = ShutdownBench.startEngine(directory)) {
            int port = engine.awaitPort();
            LabHosts hosts = new LabHosts(port);
            ShutdownBench.shutDown(port);
            hosts.reset();
            alone = ShutdownBench.shutDown(port);
            hosts.reset();
            hosts.of("hosts-lab").fault("db-1", "long-patch", Map.of("packages", 75, "warnings", WARNINGS_PER_SECOND));
            Run patch = Run.start(
                    port,
                    "hosts-reboot-host",
                    Map.of("cluster", "hosts-lab", "node", "db-1", "patch", true, "reason", "flood"));
            patch.approve();
            flood = patch.id();
            Desk operator = new Desk(port, "operator");
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> operator.get("/api/v1/runs/%s/changes".formatted(patch.id()))
                            .body()
                            .toString()
                            .contains("dpkg: warning"));
            beside = ShutdownBench.shutDown(port);
            assertThat(patch.ended()).as("whether the flood has ended first").isFalse();
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(patch::ended);
        }

        JdbcClient database = Forked.jdbc(directory);
        double ratio = WhereTimeWent.of(database, beside.id()).total()
                / WhereTimeWent.of(database, alone.id()).total();
        long stored = database.sql(
                        "select sum(length(text)) from command_output join command on no = command_no where root_id = ?")
                .param(flood)
                .query(Long.class)
                .single();
        System.out.printf(
                Locale.ROOT,
                "%nbeside the flood, a shutdown takes %.2f times as long; the flood's run keeps %d characters%n%n",
                ratio,
                stored);
        assertThat(ratio).isLessThan(1.25);
        assertThat(stored).isLessThan(MAX_STORED_CHARACTERS);
    }
}
