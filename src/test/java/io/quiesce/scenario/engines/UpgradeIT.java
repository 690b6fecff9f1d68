package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.OVS;
import static io.quiesce.scenario.engines.Upgrade.REASON;
import static io.quiesce.scenario.engines.Upgrade.SYSTEMD;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The jar is replaced while runs wait for a person. The current engine continues the runs of commit 156406e. */
@Tag(Part.UPGRADE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpgradeIT {

    private Upgrade upgrade;

    @BeforeAll
    void exchangeTheJar(@TempDir Path directory) throws IOException {
        upgrade = new Upgrade(directory, LeftBehind.FORMAT_1, store());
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
        upgrade.assertRunsWereListedAsBefore();
    }

    @Test
    void aShutdownWhosePlanWaitsForItsApprovalEndsWithEachActDoneOnce() {
        Run run = upgrade.earlierRun(OVS);
        assertThat(run.shown("Task_ApprovePlan", "planView").asText()).contains("ovs-m1");

        run.approve();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        upgrade.hosts(OVS).assertShutDownWithEachActDoneOnce();
    }

    /** The leave diagram has changed since the previous release. */
    @Test
    void aLeaveInItsDrainGoesOnByTheDiagramThatItWasStartedWith() {
        LabHosts vx = upgrade.hosts(VX);
        Run run = upgrade.earlierRun(VX + "/vx-3");
        assertThat(run.shown("Task_DecideLongDrain", "drain").toString()).contains("rman");

        run.decide("operator", "Task_DecideLongDrain", "wait");
        vx.fix("vx-3", "process-holder");

        assertThat(Upgrade.endOfDrain(run)).isEqualTo("End_NodeHasLeftCleanly");
        assertThat(vx.effects("left cluster")).hasSize(1);
        assertThat(vx.effects("leave asked again")).isEmpty();
        assertThat(vx.effects("application stopped")).hasSize(1);
        assertThat(vx.effects("resync begun")).isEmpty();
    }

    @Test
    void aMachineIsDestroyedOnlyByTwoPeopleWhoeverAskedThem() {
        LabHosts systemd = upgrade.hosts(SYSTEMD);
        Run run = upgrade.earlierRun(SYSTEMD + "/os-e1");

        run.decide("operator", "Task_DecideLongVmDrain", "destroy");
        run.decide("approver", "Task_ConfirmForce", "confirm");

        assertThat(run.end()).isEqualTo("End_ServerIsOff");
        assertThat(systemd.effects("vm destroyed"))
                .extracting(LabHosts.Effect::object)
                .isNotEmpty()
                .doesNotHaveDuplicates();
        assertThat(systemd.effects("shutdown requested")).hasSize(1);
        assertThat(systemd.snapshotsLeft()).isEmpty();
    }

    @Test
    void aNodeComesBackByTheRecordOfTheLeaveThatEndedBefore() {
        LabHosts bare = upgrade.hosts(BARE);
        Run left = upgrade.earlierRun(BARE + "/vb-2");
        assertThat(left.outcome()).isEqualTo("End_NodeHasLeftCleanly");

        Run rejoin = Run.start(
                upgrade.port(),
                "vxvm-rejoin",
                Map.of("cluster", BARE, "node", "vb-2", "reason", "a new memory module"));
        rejoin.approve();

        assertThat(rejoin.end()).isEqualTo("End_NodeIsBack");
        assertThat(bare.effects("mounted")).extracting(LabHosts.Effect::object).containsExactly("/data");
        assertThat(bare.effects("application started"))
                .extracting(LabHosts.Effect::object)
                .containsExactly("batch");
    }

    @Test
    void runsFromBeforeTheUpgradeAreStillShown() {
        Desk auditor = new Desk(upgrade.port(), "auditor");
        Run left = upgrade.earlierRun(BARE + "/vb-2");

        assertThat(new String(auditor.file("/runs"), StandardCharsets.UTF_8)).contains(REASON, "vx-3", "vb-2", "os-e1");
        assertThat(new String(auditor.file("/runs?text=batchctl&node=vb-2"), StandardCharsets.UTF_8))
                .contains("/runs/" + left.id());
        JsonNode shown =
                auditor.get("/runs/" + left.id() + "/live?commands=500").body();
        assertThat(shown.path("run").path("ending").asText()).isNotEmpty();
        assertThat(shown.path("decisions").findValuesAsText("comment")).containsExactly("because of the test");
        assertThat(shown.path("notes").toString()).contains("vb-2");
        assertThat(shown.path("commands").findValuesAsText("line"))
                .hasSizeGreaterThan(10)
                .anySatisfy(line -> assertThat(line).contains("batchctl stop"));
        for (JsonNode instance : shown.path("instances")) {
            String diagram = "/runs/" + left.id() + "/diagram/"
                    + instance.path("runbook").path("id").asText();
            assertThat(new String(auditor.file(diagram), StandardCharsets.UTF_8))
                    .contains("definitions");
        }
    }
}
