package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.crash.CrashScenario.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The data of a release before 1.4.0 opens whole. The upgrade ends its active runs, and touches no host. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OlderRuns {

    private final String archive;
    Upgrade upgrade;

    OlderRuns(String archive) {
        this.archive = archive;
    }

    @BeforeAll
    void exchangeTheJar(@TempDir Path directory) throws IOException {
        upgrade = new Upgrade(directory, archive, store());
        upgrade.assertHostsAreUntouched();
    }

    Store store() {
        return Store.H2;
    }

    @AfterAll
    void end() {
        upgrade.close();
    }

    @Test
    void theRunsAreListedAsBefore() throws IOException {
        upgrade.assertRunsWereListedAsBefore(false);
        upgrade.assertRecordIsWhole();
    }

    @Test
    void aLeaveInItsDrainNamesWhatItStoppedAndOffersTheRejoin() {
        LabHosts hosts = upgrade.hosts(Upgrade.VX);
        Run leave = upgrade.earlierRun(Upgrade.VX + "/vx-3");
        assertThat(leave.ending()).contains("changes had yet to be undone");
        int startsBefore = hosts.effects("group online").size();

        await().atMost(Run.PATIENCE)
                .untilAsserted(() -> assertThat(new Desk(upgrade.port(), "operator")
                                .get("/runs/" + leave.id() + "/live")
                                .body()
                                .at("/cluster/button/runbook")
                                .asText())
                        .isEqualTo("vxvm-rejoin"));
        Run rejoin = Run.start(
                upgrade.port(), "vxvm-rejoin", Map.of("cluster", Upgrade.VX, "node", "vx-3", "reason", "undo"));
        rejoin.approve();
        if (List.of(LeftBehind.FORMAT_1, LeftBehind.FORMAT_2, LeftBehind.FORMAT_3, LeftBehind.FORMAT_4)
                .contains(archive)) {
            // these records do not say whether the application ran on vx-1 before, too
            assertThat(rejoin.shown("Task_ResolveFailure", "failure").toString())
                    .contains("collector", "may have moved");
            rejoin.decide("operator", "Task_ResolveFailure", "retry");
        }

        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(hosts.objectsOf("group online").stream().skip(startsBefore)).containsOnlyOnce("oradb");
        assertThat(hosts.effects("left cluster")).isEmpty();
    }
}
