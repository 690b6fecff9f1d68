package io.quiesce.story.openvstorage;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.NODE_NEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server of Open vStorage is stopped only if the hosts show that the cluster keeps its quorum. */
@Tag(Part.STORIES)
class StopServerStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String STOP = "open-vstorage-stop-server";
    private static final String KEPT_ONLINE = "End_ServerWasKeptOnline";

    StopServerStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private StoryRun stop(String node) {
        return start(STOP, Map.of("node", node, "vms", "stop", "drainLimit", "PT10S"));
    }

    @Test
    void keepsAMasterOnlineIfAnotherFailsAfterTheApproval() {
        hosts.fault("ovs-m1", Fault.FROZEN_FLUSH);
        StoryRun run = stop("ovs-m1").approve();
        run.asks("Task_DecideLongFlush");

        hosts.fault("ovs-m2", Fault.ARAKOON_DOWN);
        hosts.fix("ovs-m1", Fault.FROZEN_FLUSH);

        run.endsAt(KEPT_ONLINE);
        assertThat(run.variable("keptOnline")).contains("1 of 3", "voldrv");
        assertThat(hosts.changes("shutdown")).isEmpty();
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void keepsAServerOnlineWhileAGuestElsewhereUsesItsVolume() {
        hosts.useVolumeOf("build01", "ovs-e2");
        hosts.startWorkload("build01");
        StoryRun blocked = stop("ovs-e2");
        blocked.endsAt(KEPT_ONLINE);
        assertThat(blocked.variable("keptOnline")).contains("build01", "ovs-m3");

        hosts.stopWorkload("build01");
        StoryRun run = stop("ovs-e2");
        run.asks("Task_ApprovePlan");
        hosts.startWorkload("build01");

        run.approve()
                .failsAt("Task_PowerOffNodes", "ovs-e2")
                .because(NODE_NEEDED)
                .answer("skip");
        run.endsAt(KEPT_ONLINE);
        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void theRestartReportsATransactionLogThatWentAwayWithTheServer() {
        StoryRun stop = stop("ovs-e2").approve();
        stop.endsAt("End_ServerIsOff");
        hosts.setHasLog("ovs-m2", false);

        StoryRun restart = stop.next("open-vstorage-restart").approve();

        assertThat(restart.asks("Task_ReviewDifferences").shows("differences").toString())
                .contains("vpool1/ovs-m2");
    }

    @ParameterizedTest
    @CsvSource({"ovs-e1, refuse, web01", "ovs-b1, stop, backend"})
    void keepsABackendNodeOrAServerWhoseMachinesMayNotBeStoppedOnline(String node, String vms, String named) {
        StoryRun run = start(STOP, Map.of("node", node, "vms", vms));

        run.endsAt(KEPT_ONLINE);

        assertThat(run.variable("keptOnline")).contains(named);
        assertThat(hosts.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ovs-b1, PlanBlocked", "ovs-m1, PlanReady"})
    void aPlanOnlyRunIsBlockedWhereTheDiagramEndsBeforeItsApproval(String node, String outcome) {
        start(STOP, Map.of("node", node, "planOnly", true)).endsAt(outcome);

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void keepsAServerOnlineIfThePlanIsRejected() {
        StoryRun run = stop("ovs-e1");

        run.asks("Task_ApprovePlan").answer("reject");

        run.endsAt(KEPT_ONLINE);
        assertThat(hosts.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"DEAF_GUESTS, Task_DecideLongVmDrain", "FROZEN_FLUSH, Task_DecideLongFlush"})
    void leavesTheServerOnIfTheDrainOfItsMachinesOrVolumesIsAbandoned(Fault fault, String question) {
        hosts.fault("ovs-e1", fault);
        StoryRun run = stop("ovs-e1").approve();

        run.asks(question).answer("abandon");

        run.endsAt(KEPT_ONLINE);
        assertThat(hosts.changes("shutdown")).isEmpty();
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void saysThatTheServerStaysOnIfItIgnoresTheShutdown() {
        hosts.fault("ovs-e2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = stop("ovs-e2").approve();

        run.failsAt("Task_WaitUntilDown", "ovs-e2").answer("skip");

        run.endsAt(KEPT_ONLINE);
        assertThat(run.notes()).anyMatch(note -> note.startsWith("ovs-e2 is up"));
    }

    /** The server has left the network but still has power, so the progress of its shutdown is unknown. */
    @Test
    void doesNotSayThatAServerStaysOnWhichHangsOnItsWayDown() {
        hosts.fault("ovs-e2", Fault.HANGS_IN_SHUTDOWN);
        StoryRun run = stop("ovs-e2").approve();

        run.failsAt("Task_WaitUntilDown", "ovs-e2").answer("abandon");

        run.endsLockedAt("End_ServerMayBeOff");
    }

    @Test
    void stopsTheServerOfThePlanWhateverIsWrittenIntoVariables() {
        StoryRun run = stop("ovs-m3");
        run.asks("Task_ApprovePlan");

        run.write(Map.of("node", "ovs-m1", "serverGroup", "extras", "group", "extras"));

        run.approve().endsAt("End_ServerIsOff");
        assertThat(hosts.off()).containsExactly("ovs-m3");
    }

    @Test
    void letsOnlyOneOfTwoOperatorsStopAMaster() {
        StoryRun first = stop("ovs-m1");

        assertThat(tryToStart(STOP, Map.of("node", "ovs-m2", "vms", "stop")).message())
                .contains(first.id(), "operator");

        first.approve().endsAt("End_ServerIsOff");
        assertThat(hosts.off()).containsExactly("ovs-m1");
    }

    @Test
    void anAbortLeavesNothingBehind() {
        hosts.fault("ovs-m1", Fault.FROZEN_FLUSH);
        StoryRun run = stop("ovs-m1").approve();
        run.asks("Task_DecideLongFlush");

        run.abort();

        run.endsAt("End_StopWasAborted");
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void anOldPlanIsShownAgainIfAnotherMachineRunsMeanwhile() {
        StoryRun run = stop("ovs-m3");
        time.pass(PLAN_AGES);
        hosts.startWorkload("build01");

        StoryRun.Question again = run.approve().asks("Task_ApprovePlan");

        assertThat(again.shows("planView").toString()).contains("build01");
        again.answerAs("approver", "reject");
        run.endsAt(KEPT_ONLINE);
        assertThat(hosts.changes()).isEmpty();
    }
}
