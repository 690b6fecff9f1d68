package io.quiesce.scenario.engines;

import static io.quiesce.scenario.engines.Upgrade.BARE;
import static io.quiesce.scenario.engines.Upgrade.CEPH;
import static io.quiesce.scenario.engines.Upgrade.HOSTS;
import static io.quiesce.scenario.engines.Upgrade.OVS;
import static io.quiesce.scenario.engines.Upgrade.SYSTEMD;
import static io.quiesce.scenario.engines.Upgrade.VX;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs that 1.4.0 left at a plan, at Confirm force and in a wait go on to their ends. */
@Tag(Part.UPGRADE)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UpgradeFromFormat7IT {

    private Upgrade upgrade;

    @BeforeAll
    void exchangeTheJar(@TempDir Path directory) throws IOException {
        upgrade = new Upgrade(directory, LeftBehind.FORMAT_7, store());
    }

    Store store() {
        return Store.H2;
    }

    @Test
    void theRunsAreListedAsBefore() throws IOException {
        upgrade.assertRunsWereListedAsBefore(true);
        upgrade.assertRecordIsWhole();
    }

    @AfterAll
    void end() {
        upgrade.close();
    }

    @Test
    void theWaitingPlanOfAStackIsApprovedAndCarriedOut() {
        Run run = upgrade.earlierRun(OVS);

        run.approve();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        upgrade.hosts(OVS).assertShutDownWithEachActDoneOnce();
    }

    @Test
    void theWaitingPlanOfSharedStepsIsApprovedAndCarriedOut() {
        LabHosts hosts = upgrade.hosts(HOSTS);
        Run run = upgrade.earlierRun(HOSTS);
        // the archive has a finished series on these hosts
        int stopsBefore = hosts.objectsOf("service stopped").size();

        run.approve();

        assertThat(run.end()).isEqualTo("End_HostsAreOff");
        assertThat(hosts.objectsOf("service stopped")).hasSize(stopsBefore + 1).containsOnly("ledger");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
    }

    @Test
    void aSecondPersonConfirmsTheDestructionOfTheGuestsThatWereListed() {
        LabHosts hosts = upgrade.hosts(SYSTEMD);
        Run run = upgrade.earlierRun(SYSTEMD + "/os-e1");
        Map<String, Object> confirm = Map.of("decision", "confirm", "comment", "alone");
        assertThat(run.answer("operator", "Task_ConfirmForce", confirm).ok()).isFalse();
        String listed = run.shown("approver", "Task_ConfirmForce", "force").toString();

        run.decide("approver", "Task_ConfirmForce", "confirm");

        assertThat(run.end()).isEqualTo("End_ServerIsOff");
        assertThat(hosts.objectsOf("vm destroyed"))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .allSatisfy(guest -> assertThat(listed).contains(guest));
    }

    @Test
    void aSecondPersonConfirmsAForcedLeave() {
        Run run = upgrade.earlierRun(VX + "/vx-3");

        run.decide("approver", "Task_ConfirmForce", "confirm");

        assertThat(run.end()).startsWith("End_NodeHasLeft");
        assertThat(upgrade.hosts(VX).effects("forced unmount")).isNotEmpty();
    }

    @Test
    void aDrainEndsWhenItsLastHolderIsGone() {
        LabHosts hosts = upgrade.hosts(BARE);
        Run run = upgrade.earlierRun(BARE + "/vb-2");

        hosts.fix("vb-2", "process-holder");

        assertThat(Upgrade.endOfDrain(run)).isEqualTo("End_NodeHasLeftCleanly");
        assertThat(hosts.effects("left cluster")).hasSize(1);
    }

    @Test
    void aWaitUntilEndsAndTheRestartOfTodayUndoesTheShutdown() {
        LabHosts hosts = upgrade.hosts(CEPH);
        Run run = upgrade.earlierRun(CEPH);

        hosts.fix("ce-c1", "image-held");

        assertThat(Upgrade.endOfDrain(run)).isEqualTo("End_ClusterIsOff");
        assertThat(hosts.objectsOf("flag set")).containsExactly("noout");
        assertThat(hosts.objectsOf("service stopped")).doesNotHaveDuplicates();
        assertThat(hosts.off()).containsExactly("ce-1", "ce-2", "ce-3", "ce-4");

        Run restart = Run.start(upgrade.port(), "ceph-restart", Map.of("cluster", CEPH, "reason", "power is back"));
        restart.approve();

        assertThat(restart.end()).isEqualTo("End_ClusterIsBack");
        assertThat(hosts.objectsOf("flag unset")).containsExactly("noout");
        assertThat(hosts.objectsOf("service started")).contains("ledger");
    }
}
