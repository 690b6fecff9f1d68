package io.quiesce.story.vxvm;

import static io.quiesce.story.scripted.ScriptedVcs.CVM;
import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static io.quiesce.story.scripted.ScriptedVcs.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.plan.JoinCode;
import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node leaves and rejoins under VCS, which unmounts busy file systems by force and alone may take the node out. */
@Tag(Part.STORIES)
class VcsStoriesIT extends Story<ScriptedVcs> {

    private static final String LONG_DRAIN = "Task_DecideLongDrain";
    private static final String BACK = "End_NodeIsBack";
    private static final String NO_OPEN_LEAVE =
            "No earlier leave is on record for this node, so there is nothing to restore.";
    private static final String JOURNAL = "datadg/journal";

    VcsStoriesIT() {
        super(ScriptedVcs::new);
    }

    private StoryRun leave() {
        return planned("vxvm-clean-leave");
    }

    private StoryRun rejoin() {
        return planned("vxvm-rejoin");
    }

    private StoryRun planned(String runbook) {
        StoryRun run = start(runbook, Map.of("node", "vb-2", "drainLimit", "PT10S"));
        run.asks("Task_ApprovePlan");
        return run;
    }

    private static String planOf(StoryRun run) {
        return run.asks("Task_ApprovePlan").shows("planView").toString();
    }

    private void assertLeftCleanlyAndAskedOnce(StoryRun run) {
        run.endsAt("End_NodeHasLeftCleanly");
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    private void assertRefusedAndRejected(StoryRun run) {
        run.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }

    // The plan of a leave

    @Test
    void thePlanAsksConsentForExactlyTheProgramsThatTheRunDoesNotStop() {
        StoryRun stopsAll = leave();
        stopsAll.findings().assertLacks(OpenVolumeCode.USED_BY_PROGRAMS);
        assertThat(planOf(stopsAll)).contains("(oracle, user root)", "(batchd, user root)");
        stopsAll.asks("Task_ApprovePlan").answer("reject");
        stopsAll.endsAt("End_PlanWasRejected");

        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        hosts.hideProgramsOfDatabase();
        StoryRun run = leave();

        run.findings()
                .assertHas(OpenVolumeCode.USED_BY_PROGRAMS, List.of("pid 4201 (dd, user root)"))
                .assertHas(OpenVolumeCode.USED_BY_PROGRAMS, List.of("pid 4203 (oracle, user root)"));
        assertThat(run.asks("Task_ApprovePlan").shows("planView").path("findings"))
                .filteredOn(finding -> finding.path("code").asText().equals(OpenVolumeCode.USED_BY_PROGRAMS.id()))
                .extracting(finding -> finding.path("severity").asText())
                .containsExactly("needs consent", "needs consent");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aPlanIsNotApprovedWhileAGroupIsFrozen() {
        hosts.freeze(MOUNT);
        StoryRun run = leave();

        run.findings().assertBlocks(VcsCode.FROZEN);

        assertRefusedAndRejected(run);
    }

    // A group that does not stop

    @Test
    void aLeaveIsAbandonedAtAGroupThatDoesNotStop() {
        hosts.fault("vb-2", Fault.GROUP_DOES_NOT_STOP);
        StoryRun run = leave().approve();

        run.failsAt("Task_HaltServiceGroups").answer("abandon");
        run.asks("Task_DecidePutBack").answer("leave-as-is");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes()).containsExactly("switch oradb vb-1");
    }

    @Test
    void aGroupThatIsSkippedIsSeenInTheDrainAndKeepsTheNodeIn() {
        hosts.fault("vb-2", Fault.GROUP_DOES_NOT_STOP);
        StoryRun run = start("vxvm-clean-leave", Map.of("node", "vb-2")).approve();

        run.failsAt("Task_HaltServiceGroups").answer("retry");
        run.failsAt("Task_HaltServiceGroups").answer("skip");

        StoryRun.Question drain = run.asks(LONG_DRAIN);
        assertThat(drain.shows("drain").toString()).contains("oracle", "stuck");
        drain.answer("abandon");
        run.asks("Task_DecidePutBack").answer("leave-as-is");
        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.groupsOn("vb-2")).containsExactly(CVM, MOUNT, DATABASE);
    }

    @Test
    void aLeaveIsAbortedWhileAGroupDoesNotStop() {
        hosts.fault("vb-2", Fault.GROUP_DOES_NOT_STOP);
        StoryRun run = leave().approve();
        run.until("a request", () -> !hosts.changes().isEmpty());

        run.abort();

        run.endsAt("End_LeaveWasAborted");
        assertThat(hosts.changes()).containsExactly("switch oradb vb-1");
        assertThat(run.notes()).noneMatch(note -> note.startsWith("Left behind"));
    }

    // Open volumes

    @Test
    void theQuestionOfALongDrainClosesWhenTheProcessLetsGo() {
        hosts.fault("vb-2", Fault.MOUNT_HELD);
        StoryRun run = leave().approve();
        run.asks(LONG_DRAIN).answer("wait");
        assertThat(run.asks(LONG_DRAIN).shows("drain").toString()).contains("rman");

        hosts.fix("vb-2", Fault.MOUNT_HELD);

        assertLeftCleanlyAndAskedOnce(run);
        assertThat(hosts.changes("forced-unmount")).isEmpty();
    }

    @Test
    void aDrainThatNeverEndsIsAbandonedAndTheGroupsGoBack() {
        hosts.fault("vb-2", Fault.MOUNT_HELD);
        StoryRun run = leave().approve();

        run.asks(LONG_DRAIN).answer("abandon");
        StoryRun.Question putBack = run.asks("Task_DecidePutBack");
        assertThat(putBack.shows("taken").toString()).contains(DATABASE, "batch");
        putBack.answer("put-back");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes())
                .containsExactly("switch oradb vb-1", "halt batch", "switch oradb vb-2", "start batch");
        assertThat(run.notes())
                .anySatisfy(note -> assertThat(note)
                        .contains("vb-2 has not left; stopped or moved so far", "service group oradb", "batch"));
    }

    @Test
    void aProcessIsCutOffOnlyIfASecondPersonAgrees() {
        hosts.fault("vb-2", Fault.MOUNT_HELD);
        StoryRun run = leave().approve();
        run.asks(LONG_DRAIN).answer("offline-anyway");
        run.asks("Task_ConfirmForce").refuses("operator", "confirm").answerAs("approver", "refuse");
        run.asks(LONG_DRAIN);
        assertThat(hosts.groupsOn("vb-2")).contains(MOUNT);

        run.force(LONG_DRAIN, "offline-anyway");

        assertLeftCleanlyAndAskedOnce(run);
        assertThat(hosts.changes("forced-unmount")).containsExactly("vb-2");
    }

    @Test
    void aLeaveThatTwoPeopleForcedWaitsForTheOpenVolume() {
        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        StoryRun run = leave().approve();

        run.force(LONG_DRAIN, "offline-anyway");

        run.waitsFor("leave", JOURNAL + " is open");
        assertThat(run.lastSample("leave")).contains("dd");
        assertThat(hosts.isMember("vb-2")).isTrue();
        hosts.fix("vb-2", Fault.JOURNAL_HELD);
        assertLeftCleanlyAndAskedOnce(run);
    }

    @Test
    void aMountThatIsLockedWithAKeyOfSomebodyElseIsNotForced() {
        hosts.fault("vb-2", Fault.MOUNT_LOCKED);
        StoryRun run = leave();
        run.findings().assertHas(OpenVolumeCode.FOREIGN_KEY, "/data", "");

        StoryRun.Question failure =
                run.approve().failsAt("Task_UnmountFileSystems").because(StepFailureReason.TIMED_OUT);
        assertThat(hosts.groupsOn("vb-2")).containsExactly(CVM, MOUNT);
        hosts.fix("vb-2", Fault.MOUNT_LOCKED);
        failure.answer("retry");

        assertLeftCleanlyAndAskedOnce(run);
    }

    // The request to leave

    @Test
    void aLeaveWaitsForEachObstacleThatCameAfterThePlan() {
        StoryRun run = leave().approve();
        run.until("the unmount", () -> !hosts.isMounted("vb-2"));
        hosts.fault("vb-1", Fault.OTHER_RECONFIGURATION);
        run.waitsFor("leave", "another reconfiguration is running");

        hosts.freeze(CVM);
        hosts.fix("vb-1", Fault.OTHER_RECONFIGURATION);
        run.waitsFor("leave", "the service group cvm is frozen");
        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        hosts.unfreeze(CVM);
        run.waitsFor("leave", "was opened again");
        assertThat(run.lastSample("leave")).contains(JOURNAL, "dd").doesNotContain("reconfiguration");
        assertThat(hosts.changes("leave")).isEmpty();
        hosts.fix("vb-2", Fault.JOURNAL_HELD);

        assertLeftCleanlyAndAskedOnce(run);
    }

    @Test
    void aLeaveThatNeverReachedTheNodeIsAskedForOnce() {
        hosts.loseCommands("vb-2", "-offline cvm");
        StoryRun run = leave().approve();
        run.waitsFor("leave", "asked to leave");
        assertThat(hosts.changes("leave")).isEmpty();

        hosts.fixConnection("vb-2");

        assertLeftCleanlyAndAskedOnce(run);
    }

    // What a rejoin puts back

    @Test
    void aNodeThatIsAMemberCannotBeBroughtBack() {
        StoryRun run = rejoin();

        run.findings().assertBlocks(JoinCode.MEMBER_ALREADY);

        assertRefusedAndRejected(run);
    }

    @Test
    void nothingIsPutBackWithoutARecordOfALeave() {
        hosts.leaveByHand("vb-2");
        StoryRun run = rejoin();
        assertThat(planOf(run)).contains(NO_OPEN_LEAVE);

        run.approve().endsAt(BACK);

        assertThat(hosts.changes()).containsExactly("join vb-2");
        assertThat(run.notes()).anyMatch(note -> note.startsWith("Nothing was restored on vb-2"));
    }

    @Test
    void whatWasPutBackOnceIsNotPutBackAgain() {
        assertLeftCleanlyAndAskedOnce(leave().approve());
        rejoin().approve().endsAt(BACK);
        assertThat(hosts.changes()).endsWith("join vb-2", "mount vb-2", "switch oradb vb-2", "start batch");

        hosts.leaveByHand("vb-2");

        assertThat(planOf(rejoin())).contains(NO_OPEN_LEAVE);
    }

    /** As after a reboot: VCS starts with the node, and brings online only what its AutoStartLists name. */
    @Test
    void aNodeThatHasJoinedByItselfGetsBackWhatWasTakenFromIt() {
        assertLeftCleanlyAndAskedOnce(leave().approve());
        hosts.joinByHand("vb-2");
        StoryRun run = rejoin();
        run.findings().assertHas(JoinCode.JOINED_BY_ITSELF);

        run.approve().endsAt(BACK);

        assertThat(hosts.changes("join")).isEmpty();
        assertThat(hosts.groupsOn("vb-2")).containsExactly(CVM, MOUNT, DATABASE);
    }

    @ParameterizedTest
    @CsvSource({
        "retry, End_NodeIsBack, 3",
        "skip, End_NodeIsBackWithoutItsGroups, 1",
        "abandon, End_NodeIsBackWithoutItsGroups, 1"
    })
    void aPersonDecidesAboutAGroupThatIsFrozen(String choice, String end, int groupsOnline) {
        assertLeftCleanlyAndAskedOnce(leave().approve());
        hosts.freeze(MOUNT);
        StoryRun run = rejoin().approve();
        StoryRun.Question failure = run.failsAt("Task_MountFileSystems").because(VxvmFailureReason.GROUP_FROZEN);
        hosts.unfreeze(MOUNT);

        failure.answer(choice);

        run.endsAt(end);
        assertThat(hosts.groupsOn("vb-2")).hasSize(groupsOnline).startsWith(CVM);
    }

    // A join that waits or is refused

    @Test
    void aNodeThatHasCrashedJoinsWhenTheRecoveryIsOver() {
        hosts.fault("vb-1", Fault.RESYNC);
        hosts.rebootByHand("vb-2");
        StoryRun run = start("vxvm-rejoin", Map.of("node", "vb-2")).approve();

        run.waitsFor("join", JOURNAL);
        time.pass(Duration.ofMinutes(1));
        assertThat(hosts.changes()).isEmpty();
        hosts.fix("vb-1", Fault.RESYNC);

        run.endsAt(BACK);
        assertThat(hosts.changes()).containsExactly("join vb-2");
    }

    @Test
    void anAbortEndsTheWaitAndTheNodeStaysOut() {
        hosts.leaveByHand("vb-2");
        StoryRun run = rejoin();
        hosts.fault("vb-1", Fault.FENCING);
        run.approve().waitsFor("join", "fencing");

        run.abort();

        run.endsAt("End_RejoinWasAborted");
        assertThat(run.notes()).contains("vb-2 is up");
        assertThat(hosts.changes()).isEmpty();
    }

    /** The second run finds the reason of the first, so the reason alone does not prove a new refusal. */
    @Test
    void aRefusalIsSeenEachTimeAndRetriedOnceFixed() {
        hosts.leaveByHand("vb-2");
        hosts.fault("vb-2", Fault.JOIN_REFUSED);
        StoryRun first = rejoin().approve();
        refusalOf(first).answer("abandon");
        first.endsAt("End_RejoinWasAbandoned");

        StoryRun second = rejoin().approve();
        StoryRun.Question again = refusalOf(second);
        hosts.fix("vb-2", Fault.JOIN_REFUSED);
        again.answer("retry");

        second.endsAt(BACK);
        assertThat(hosts.changes("join")).hasSize(3);
    }

    private static StoryRun.Question refusalOf(StoryRun run) {
        StoryRun.Question failure = run.failsAt("Task_JoinCluster").because(VxvmFailureReason.REQUEST_REFUSED);
        assertThat(failure.shows("failure").toString())
                .contains("protocol version out of range", "VCS reports the group cvm as faulted");
        return failure;
    }
}
