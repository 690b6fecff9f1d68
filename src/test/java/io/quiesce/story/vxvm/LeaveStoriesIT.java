package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.run.gate.GateRefusal;
import io.quiesce.stacks.vxvm.plan.CvmCode;
import io.quiesce.stacks.vxvm.plan.JoinCode;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leave does no harm where no monitor controls CVM. There {@code vxclustadm stopnode} waits in the kernel, without limit
 * and with no way back, until the last shared volume is closed.
 */
@Tag(Part.STORIES)
class LeaveStoriesIT extends Story<ScriptedVxvm> {

    private static final String LEAVE = "vxvm-clean-leave";
    private static final String REJOIN = "vxvm-rejoin";
    private static final String LONG_DRAIN = "Task_DecideLongDrain";
    private static final String LEFT_CLEANLY = "End_NodeHasLeftCleanly";
    private static final String LEFT_NOT_CLEANLY = "End_NodeHasLeftNotCleanly";
    private static final String JOURNAL = "datadg/journal";

    LeaveStoriesIT() {
        super(ScriptedVxvm::new);
    }

    @Test
    void anEditorsCheckBecomesAFindingOfTheStacksPlan() throws IOException {
        hosts.on("check-backup", (node, line) -> new Exited(1, Output.of("The backup is 2 days old."), Output.EMPTY));
        String runbook = new EditedRunbook(LEAVE)
                .call("Task_SurveyMember", "Backup", "run-check", "nodes", "node", "command", "check-backup")
                .deploy(engine());

        StoryRun run = planned(runbook);

        run.findings().assertHas(CheckCode.WARNING, "Backup", "The backup is 2 days old.", "", "");
        time.pass(PLAN_AGES);
        run.approve().endsAt(LEFT_CLEANLY);
    }

    /** Returns a run for vb-2 that waits for its approval. */
    private StoryRun planned(String runbook) {
        StoryRun run = start(runbook, Map.of("node", "vb-2", "drainLimit", "PT1M"));
        run.asks("Task_ApprovePlan");
        return run;
    }

    private void assertLeftCleanlyAndAskedOnce(StoryRun run) {
        run.endsAt(LEFT_CLEANLY);
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    private void abandon(StoryRun run) {
        run.asks("Task_ResolveFailure").answer("abandon");
        run.asks("Task_DecidePutBack").answer("leave-as-is");
        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes("leave")).isEmpty();
    }

    // The plan

    @Test
    void thePlanShowsTheCommandOfEachChange() {
        JsonNode steps =
                planned(LEAVE).asks("Task_ApprovePlan").shows("planView").path("steps");

        assertThat(steps)
                .filteredOn(step -> step.path("kind").asText().equals("change"))
                .allMatch(step -> step.has("command"));
        assertThat(steps.findValuesAsText("command")).endsWith("vxclustadm stopnode");
    }

    @Test
    void neitherDoesANodeLeaveTwiceNorTheLastMemberAtAll() {
        assertLeftCleanlyAndAskedOnce(planned(LEAVE).approve());

        for (String node : hosts.nodes()) {
            StoryRun run = start(LEAVE, Map.of("node", node));
            run.findings().assertBlocks(hosts.isMember(node) ? LeaveCode.LAST_MEMBER : LeaveCode.NOT_A_MEMBER);
            run.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
            run.endsAt("End_PlanWasRejected");
        }

        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    @ParameterizedTest
    @CsvSource({
        "vb-1, UNREACHABLE, MEMBER_IS_SILENT",
        "vb-2, UNREACHABLE, NODE_IS_SILENT",
        "vb-1, OTHER_RECONFIGURATION, NOT_QUIET"
    })
    void aPlanIsNotApprovedWhile(String node, Fault fault, CvmCode finding) {
        hosts.fault(node, fault);
        StoryRun run = planned(LEAVE);

        run.findings().assertBlocks(finding);
        run.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");

        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void anOldPlanIsShownAgainIfSomethingWasDoneByHandMeanwhile() {
        StoryRun leave = planned(LEAVE);
        time.pass(PLAN_AGES);
        hosts.stopWorkload("batch");
        leave.approve().asks("Task_ApprovePlan").answer("reject");
        leave.endsAt("End_PlanWasRejected");

        hosts.leaveByHand("vb-2");
        StoryRun rejoin = planned(REJOIN);
        time.pass(PLAN_AGES);
        hosts.joinByHand("vb-2");
        rejoin.approve().findings().assertBlocks(JoinCode.MEMBER_ALREADY);
        rejoin.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");

        rejoin.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void editedVariablesDoNotChangeWhichNodeLeaves() {
        StoryRun run = planned(LEAVE);

        run.write(Map.of("node", "vb-1", "cluster", "ceph", "leftCleanly", true));

        assertLeftCleanlyAndAskedOnce(run.approve());
    }

    @Test
    void aPlanWithAnotherFingerprintIsNotActedUpon() {
        StoryRun run = planned(LEAVE);
        run.write(Map.of("planHash", "0".repeat(64)));

        run.approve().asks("Task_ResolveFailure").because(GateRefusal.PLAN_ALTERED);
        abandon(run);

        assertThat(hosts.changes()).isEmpty();
    }

    // Since the plan

    @Test
    void aNodeDoesNotLeaveIfWhoWasToStayHasGoneSinceThePlan() {
        StoryRun run = planned(LEAVE);
        hosts.rebootByHand("vb-1");

        run.approve().failsAt("Task_HaltOtherApplications").because(StepFailureReason.CANNOT_SPARE);

        abandon(run);
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aDisruptionAsksSoonAboutAnotherNodeThatIsUnreadable() {
        StoryRun run = planned(LEAVE);
        hosts.rewrite("vb-1", "nodestate", state -> "teatime");
        Instant before = hosts.timeOn("vb-2");

        StoryRun.Question question =
                run.approve().failsAt("Task_HaltOtherApplications").because(StepFailureReason.CANNOT_SPARE);

        assertThat(hosts.timeOn("vb-2")).isBefore(before.plusSeconds(60));
        assertThat(question.shows("failure").toString()).contains("teatime");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aNodeThatBecameMasterAfterThePlanDoesNotLeaveUnasked() {
        StoryRun run = planned(LEAVE);
        hosts.makeMasterByHand("vb-2");

        StoryRun.Question failure =
                run.approve().failsAt("Task_HandOverMaster").because(VxvmFailureReason.NO_SUCCESSOR);
        assertThat(hosts.changes("leave")).isEmpty();
        hosts.makeMasterByHand("vb-1");
        failure.answer("retry");

        assertLeftCleanlyAndAskedOnce(run);
    }

    // The master

    @Test
    void theMasterComesBackAsTheCfsPrimaryThatItWas() {
        start(LEAVE, Map.of("node", "vb-1")).approve().endsAt(LEFT_CLEANLY);
        start(REJOIN, Map.of("node", "vb-1")).approve().endsAt("End_NodeIsBack");

        assertThat(hosts.changes("primary")).containsExactly("vb-2", "vb-1");
        assertThat(hosts.changes("mount")).containsExactly("vb-1");
        assertThat(hosts.changes("master")).as("the role stays where it is").containsExactly("vb-2");
    }

    @Test
    void aMasterThatCannotHandOverLeavesOnlyIfAPersonSaysSo() {
        hosts.fault("vb-1", Fault.MASTER_BUSY);
        StoryRun first = start(LEAVE, Map.of("node", "vb-1")).approve();
        assertThat(first.failsAt("Task_HandOverMaster").shows("failure").toString())
                .contains("vb-2");
        abandon(first);

        StoryRun second = start(LEAVE, Map.of("node", "vb-1")).approve();
        second.failsAt("Task_HandOverMaster").answer("skip");

        second.endsAt(LEFT_CLEANLY);
        assertThat(hosts.changes("leave")).containsExactly("vb-1");
    }

    // Open volumes

    @Test
    void whoAgreesThatOneVolumeIsCutOffDoesNotAgreeToAnother() {
        hosts.fault("vb-2", Fault.MOUNT_HELD);
        StoryRun run = planned(LEAVE).approve();
        run.asks(LONG_DRAIN).answer("offline-anyway");
        StoryRun.Question confirmation = run.asks("Task_ConfirmForce");
        hosts.startWorkload("batch");
        // sampling goes on while the approver reads the earlier list
        run.waitsFor("volumes", JOURNAL);

        confirmation.answerAs("approver", "confirm");

        StoryRun.Question failure = run.asks("Task_ResolveFailure");
        assertThat(failure.shows("failure").toString()).contains(JOURNAL).doesNotContain("rman");
        assertThat(hosts.changes("leave")).isEmpty();
        hosts.stopWorkload("batch");
        hosts.fix("vb-2", Fault.MOUNT_HELD);
        failure.answer("retry");
        assertLeftCleanlyAndAskedOnce(run);
    }

    @Test
    void aKernelOpenerThatAnApplicationHidFromThePlanIsWaitedFor() {
        hosts.fault("vb-2", Fault.KERNEL_OPENER);
        StoryRun run = start(LEAVE, Map.of("node", "vb-2")).approve();

        assertThat(run.asks(LONG_DRAIN).shows("drain").toString()).contains(JOURNAL, "unknown");
        assertThat(hosts.changes()).containsExactly("halt batch");
        hosts.fix("vb-2", Fault.KERNEL_OPENER);

        assertLeftCleanlyAndAskedOnce(run);
    }

    @Test
    void aNodeThatHasRefusedToLeaveMayStay() {
        hosts.fault("vb-2", Fault.REFUSES_TO_LEAVE);
        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        StoryRun run = planned(LEAVE).approve();

        run.force(LONG_DRAIN, "offline-anyway");

        run.failsAt("Task_LeaveCluster").because(VxvmFailureReason.REQUEST_REFUSED);
        abandon(run);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", LONG_DRAIN, "Task_ResolveFailure"})
    void aLeaveIsAbortedBeforeTheNodeWasAsked(String openQuestion) {
        StoryRun run = planned(LEAVE);
        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        run.approve().waitsFor("volumes", "dd");
        if (openQuestion.equals("Task_ResolveFailure")) {
            hosts.loseCommands("vb-2", "lsof");
        }
        run.until(openQuestion, () -> String.join("", run.questions()).equals(openQuestion));

        run.abort();

        run.endsAt("End_LeaveWasAborted");
        assertThat(hosts.changes("leave")).isEmpty();
        assertThat(run.notes()).contains("vb-2 is up").noneMatch(note -> note.startsWith("Left behind"));
    }

    // Before the node is asked to leave

    /** Returns a run whose leave is held back by another reconfiguration. */
    private StoryRun heldUpLeave() {
        StoryRun run = planned(LEAVE).approve();
        run.until("the unmount", () -> !hosts.isMounted("vb-2"));
        hosts.fault("vb-1", Fault.OTHER_RECONFIGURATION);
        run.waitsFor("leave", "reconfiguration");
        return run;
    }

    @Test
    void aLeaveThatHasNotBeenSentWaitsVisiblyForWhateverIsInTheWay() {
        StoryRun run = heldUpLeave();

        hosts.startWorkload("batch");
        run.waitsFor("leave", JOURNAL);
        assertThat(hosts.changes("leave")).isEmpty();
        hosts.fix("vb-1", Fault.OTHER_RECONFIGURATION);
        hosts.stopWorkload("batch");

        assertLeftCleanlyAndAskedOnce(run);
    }

    @Test
    void aLeaveThatHasNotBeenSentCanBeAbortedAndSaysWhatItHasTaken() {
        StoryRun run = heldUpLeave();

        run.abort();

        run.endsAt("End_LeaveWasAborted");
        assertThat(hosts.changes()).containsExactly("halt batch", "unmount vb-2");
        assertThat(run.notes()).anyMatch(note -> note.contains("batch") && note.contains("/data"));
    }

    @Test
    void aPersonDecidesWhenALeaveIsKeptFromBeingSentForTooLong() {
        StoryRun run = heldUpLeave();

        run.failsAt("Task_WaitUntilNodeMayLeave").because(VxvmFailureReason.LEAVE_BLOCKED);

        abandon(run);
    }

    // Past the point of no return

    @Test
    void aLostLeaveIsSentAgainOnlyWhenTheVolumesAreClosed() {
        hosts.loseCommands("vb-2", "stopnode");
        StoryRun run = planned(LEAVE).approve();
        run.until(
                "a request",
                () -> !run.column("select line from command where root_id = ? and line like '%stopnode'")
                        .isEmpty());

        hosts.fault("vb-2", Fault.JOURNAL_HELD);
        hosts.fixConnection("vb-2");
        run.waitsFor("leave", JOURNAL);
        time.pass(Duration.ofMinutes(1));
        assertThat(hosts.changes("leave")).isEmpty();
        hosts.fix("vb-2", Fault.JOURNAL_HELD);

        assertLeftCleanlyAndAskedOnce(run);
    }

    /** Returns a leave that has begun and waits, since a backup opened a volume in that moment. */
    private StoryRun waitingLeave() {
        hosts.fault("vb-2", Fault.REOPENED_AT_LEAVE);
        StoryRun run = planned(LEAVE).approve();
        run.waitsFor("leave", JOURNAL);
        return run;
    }

    @Test
    void aReasonOfAnEarlierLeaveIsNoProofWhileTheNodeIsAMember() {
        hosts.fault("vb-2", Fault.STALE_REASON);
        StoryRun run = waitingLeave();

        time.pass(Duration.ofMinutes(1));
        assertThat(run.column("select step from work where root_id = ?")).doesNotContain("Task_VerifyLeave");
        hosts.fix("vb-2", Fault.REOPENED_AT_LEAVE);

        assertLeftCleanlyAndAskedOnce(run);
    }

    @ParameterizedTest
    @CsvSource({"OTHER_RECONFIGURATION, true", "LATE_RECONFIGURATION, false"})
    void aLeaveIsNotOverBeforeAnotherReconfigurationIs(Fault reconfiguration, boolean staysMember) {
        StoryRun run = waitingLeave();
        hosts.fault("vb-1", reconfiguration);
        run.waitsFor("leave", "join");

        hosts.fix("vb-2", Fault.REOPENED_AT_LEAVE);
        time.pass(Duration.ofSeconds(30));
        time.pass(Duration.ofSeconds(30));

        assertThat(hosts.isMember("vb-2")).isEqualTo(staysMember);
        assertThat(run.isLocked()).isTrue();
        hosts.fix("vb-1", reconfiguration);
        assertLeftCleanlyAndAskedOnce(run);
    }

    @Test
    void aCleanLeaveKeepsItsProof() {
        StoryRun run = planned(LEAVE).approve();
        run.endsAt(LEFT_CLEANLY);

        assertThat(run.evidence(false)).isEmpty();
        assertThat(run.evidence(true))
                .contains(
                        "vb-2 datadg/journal: Closed",
                        "vb-2 Membership: out of the cluster; reason: user initiated stop",
                        "vb-1 Membership: vb-2 has left; members: vb-1",
                        "vb-1 Resynchronisation: none",
                        "vb-1 Recovered blocks in datadg: 0 before, 0 after");
        assertThat(run.loggedResults()).hasSize(2).endsWith("Leave: vb-2 left cleanly");
    }

    // Left, but not cleanly

    @Test
    void aNodeThatCrashesWhileItLeavesHasNotLeftCleanly() {
        hosts.fault("vb-1", Fault.RESYNC);
        StoryRun run = waitingLeave();

        hosts.cutPower("vb-2");

        run.waitsFor("recovery", JOURNAL);
        hosts.fix("vb-1", Fault.RESYNC);
        run.endsAt(LEFT_NOT_CLEANLY);
        assertThat(run.notes()).anyMatch(note -> note.startsWith("vb-2 cannot be reached"));
    }

    @Test
    void aLeaveAfterWhichAVolumeIsResynchronisedWasNotClean() {
        hosts.fault("vb-1", Fault.RESYNC);
        StoryRun run = planned(LEAVE).approve();

        run.waitsFor("recovery", JOURNAL);
        hosts.fix("vb-1", Fault.RESYNC);

        run.endsAt(LEFT_NOT_CLEANLY);
        assertThat(run.lastSample("recovery")).isEqualTo("[]");
        assertThat(run.evidence(false))
                .anyMatch(row -> row.startsWith("vb-1 Resynchronisation") && row.contains(JOURNAL));
    }

    @Test
    void aResynchronisationIsNoticedEvenAfterItsEnd() {
        hosts.fault("vb-1", Fault.BRIEF_RESYNC);
        StoryRun run = planned(LEAVE).approve();

        run.endsAt(LEFT_NOT_CLEANLY);
        assertThat(run.evidence(false)).anyMatch(row -> row.startsWith("vb-1 Recovered blocks in datadg"));
        assertThat(run.loggedResults()).endsWith("Leave: vb-2 left, but not cleanly");
    }

    @Test
    void aLeaveThatASurvivorDeniesNeverEndsAsClean() {
        hosts.fault("vb-1", Fault.COUNTS_LEAVER);
        StoryRun run = planned(LEAVE).approve();

        StoryRun.Question failure = run.failsAt("Task_VerifyLeave").refuses("operator", "abandon");
        run.write(Map.of("leftCleanly", true));
        failure.answer("skip");

        run.endsAt(LEFT_NOT_CLEANLY);
        assertThat(run.evidence(false)).anyMatch(row -> row.startsWith("vb-1 Membership: vb-2 has not left"));
        assertThat(run.loggedResults()).endsWith("Leave: the leave of vb-2 is not verified");
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    @Test
    void aNodeThatRejoinedBeforeTheProofIsNotAskedToLeaveAgain() {
        hosts.fault("vb-1", Fault.COUNTS_LEAVER);
        StoryRun run = planned(LEAVE).approve();
        StoryRun.Question failure = run.failsAt("Task_VerifyLeave");
        hosts.fix("vb-1", Fault.COUNTS_LEAVER);
        hosts.joinByHand("vb-2");

        failure.answer("retry");

        run.failsAt("Task_LeaveCluster").because(VxvmFailureReason.MEMBER_AGAIN);
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    // The way back

    /** Only this refusal passes with time, so the step retries the join without asking a person. */
    @Test
    void aNodeThatIsTurnedAwayWhileTheOthersRecoverIsAskedAgain() {
        hosts.leaveByHand("vb-2");
        hosts.fault("vb-2", Fault.JOIN_TOO_EARLY);
        StoryRun run = planned(REJOIN).approve();

        run.until("a second request", () -> hosts.changes("join").size() == 2);
        hosts.fix("vb-2", Fault.JOIN_TOO_EARLY);

        run.endsAt("End_NodeIsBack");
        assertThat(run.decisions()).containsExactly("operator approve");
    }

    @Test
    void anyOtherRefusalOfAJoinIsAPersonsDecision() {
        hosts.leaveByHand("vb-2");
        hosts.fault("vb-2", Fault.JOIN_REFUSED);
        StoryRun run = planned(REJOIN).approve();

        StoryRun.Question failure = run.failsAt("Task_JoinCluster");
        assertThat(failure.shows("failure").toString()).contains("protocol version out of range");
        hosts.fix("vb-2", Fault.JOIN_REFUSED);
        failure.answer("retry");

        run.endsAt("End_NodeIsBack");
        assertThat(hosts.changes("join")).hasSize(2);
    }

    @Test
    void aRetryAfterUnreadableOutputSendsNoSecondRequest() {
        hosts.fault("vb-2", Fault.REOPENED_AT_LEAVE);
        hosts.rewrite("vb-2", "nodestate", text -> hosts.isLeaving("vb-2") ? "state: leaving" : text);
        StoryRun run = start("vxvm-clean-leave", Map.of("node", "vb-2")).approve();
        StoryRun.Question failure = run.failsAt("Task_LeaveCluster");

        hosts.rewrite("vb-2", "nodestate", text -> text);
        failure.answer("retry");
        run.waitsFor("leave", "is open");
        hosts.fix("vb-2", Fault.REOPENED_AT_LEAVE);

        run.endsAt("End_NodeHasLeftCleanly");
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }
}
