package io.quiesce.scenario.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.crash.CrashScenario.Plan;
import io.quiesce.scenario.crash.CrashScenario.Result;
import io.quiesce.scenario.crash.CrashScenario.Store;
import io.quiesce.scenario.crash.Journey.Route;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A slice of {@link CrashMatrixIT}: in one runbook, the engine is killed when a host has answered an act. */
@Tag(Part.CRASH)
class CrashSliceIT {

    private static final String RUNBOOK = "open-vstorage-stop-server/";
    private static final String ASKING = RUNBOOK + "stop-virtual-machines/Task_AskVirtualMachinesToStop";
    private static final String POWERING_OFF = RUNBOOK + "power-off-nodes/Task_PowerOffNodes";
    private static final Set<String> ACTING = Set.of(
            ASKING,
            RUNBOOK + "flush-volumes/Task_BeginFlush",
            RUNBOOK + "flush-volumes/Task_DeleteSnapshots",
            POWERING_OFF);

    @TempDir
    Path directory;

    private Result resultOfKilling(Route way, Set<String> steps, boolean unguarded) {
        Plan plan = new Plan("ANSWERED", 0, ACTING, steps, unguarded, 0, Store.H2, 0);
        try (CrashScenario voyage = new CrashScenario(directory, List.of(way), plan)) {
            return voyage.go();
        }
    }

    @Test
    void anEngineThatIsKilledWhenAServerGoesOffPowersItOffOnce() {
        Result result = resultOfKilling(Journey.STOP_SERVER, Set.of(POWERING_OFF), false);

        assertThat(result.faults()).isEmpty();
        assertThat(result.killed()).containsExactly(POWERING_OFF);
        assertThat(result.effects()).containsEntry("ovs-e1: shutdown requested ovs-e1", 1L);
        assertThat(result.effects().values()).as("each effect once").containsOnly(1L);
    }

    @Test
    void anEngineThatIsKilledAtEachActOfARunDoesEachOnce() {
        Result result = resultOfKilling(Journey.STOP_SERVER, ACTING, false);

        assertThat(result.faults()).isEmpty();
        assertThat(result.killed()).containsExactlyInAnyOrderElementsOf(ACTING);
        assertThat(result.effects()).containsEntry("ovs-e1: shutdown requested ovs-e1", 1L);
        assertThat(result.effects().values()).as("each effect once").containsOnly(1L);
    }

    @Test
    void anEngineThatIsKilledAtTheChangesOfCephAndPlainHostsMakesEachOnce() {
        Set<String> changing = Set.of(
                "ceph-shutdown/run-command/Task_ActByCommand",
                "hosts-shutdown/stop-applications/Task_HaltApplications",
                "hosts-shutdown/shut-down-hosts/Task_ShutDownHosts");
        Plan plan = new Plan("ANSWERED", 0, changing, changing, false, 0, Store.H2, 0);

        try (CrashScenario voyage = new CrashScenario(directory, SharedStepJourneys.SHUTDOWNS, plan)) {
            Result result = voyage.go();

            assertThat(result.faults()).isEmpty();
            assertThat(result.killed()).containsAll(changing);
            assertThat(result.effects()).containsKeys("db-1: service stopped ledger", "ce-4: shutdown requested ce-4");
            assertThat(result.effects().values()).as("each effect once").containsOnly(1L);
        }
    }

    @Test
    void anEngineThatIsKilledAtThePatchAndAtTheRebootDoesEachOnce() {
        Set<String> changing = Set.of(
                "hosts-reboot-host/reboot-nodes/Task_PatchHosts", "hosts-reboot-host/reboot-nodes/Task_RebootHosts");
        Plan plan = new Plan("ANSWERED", 0, changing, changing, false, 0, Store.H2, 0);

        try (CrashScenario voyage = new CrashScenario(directory, List.of(SharedStepJourneys.REBOOT), plan)) {
            Result result = voyage.go();

            assertThat(result.faults()).isEmpty();
            assertThat(result.killed()).containsAll(changing);
            assertThat(result.effects())
                    .containsKeys("db-1: reboot requested db-1", "db-1: kernel installed 6.1.0-29-amd64");
            assertThat(result.effects().values()).as("each effect once").containsOnly(1L);
        }
    }

    /** Proves that the check can fail. After the kill, a machine that ignores requests looks as if never asked. */
    @Test
    void withoutTheGuardOfLaunchesAnActIsDoneTwiceAndThatIsSeen() {
        assertThat(resultOfKilling(Journey.DEAF_MACHINES, Set.of(ASKING), true).effects())
                .containsEntry("ovs-e1: vm shutdown asked web01", 2L);
    }

    @Test
    void withTheGuardTheSameActIsDoneOnce() {
        assertThat(resultOfKilling(Journey.DEAF_MACHINES, Set.of(ASKING), false).effects())
                .containsEntry("ovs-e1: vm shutdown asked web01", 1L);
    }
}
