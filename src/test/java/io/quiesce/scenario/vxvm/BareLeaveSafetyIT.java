package io.quiesce.scenario.vxvm;

import static io.quiesce.steps.support.StepFailureReason.PLAN_ALTERED;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_REBOOT;
import static io.quiesce.vxvm.steps.state.VxvmFailureReason.LEAVE_BLOCKED;
import static io.quiesce.vxvm.steps.state.VxvmFailureReason.MEMBER_AGAIN;
import static io.quiesce.vxvm.steps.state.VxvmFailureReason.NO_SUCCESSOR;
import static io.quiesce.vxvm.steps.state.VxvmFailureReason.REQUEST_REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.plan.FindingCode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.vxvm.plan.CvmCode;
import io.quiesce.vxvm.plan.LeaveCode;
import io.quiesce.vxvm.plan.OpenVolumeCode;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A leave does no harm where no monitor controls CVM: {@code vxclustadm stopnode} waits in the kernel, without limit and with
 * no way back, until the last shared volume is closed.
 */
@Tag("matrix")
class BareLeaveSafetyIT extends VxScenarioIT {

    private static final Map<String, Object> OPENED_AGAIN = Map.of("volume", "datadg/journal", "when", "leave");
    private static final Map<String, Object> UNTIL_SWITCHED_OFF = Map.of("seconds", 0);

    @Override
    public String cluster() {
        return "vx-lab-bare";
    }

    /** A leave that has begun and waits, since a backup opened a volume in that moment. */
    private Run waitingLeave() {
        hosts.fault("vb-2", "volume-reopened", OPENED_AGAIN);
        Run run = leaving("vb-2");
        awaitEffect("volume opened");
        return run;
    }

    private void backupEnds() {
        hosts.mend("vb-2", "volume-reopened");
    }

    // Asked once

    @Test
    void aLeaveWhoseAnswerIsLostIsNotAskedForAgainWhileItWaits() {
        hosts.fault("vb-2", "drops-line", Map.of("match", "stopnode", "when", "during"));
        Run run = waitingLeave();
        awaitSample(run, "leave", "datadg/journal is open");

        backupEnds();

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vb-2");
        assertThat(happened("left cluster")).containsExactly("vb-2");
    }

    @Test
    void aLostLeaveIsSentAgainOnlyWhenTheVolumesAreClosed() {
        // as on a broken link, every retry is lost too
        hosts.fault("vb-2", "drops-line", Map.of("match", "stopnode", "when", "before", "count", 1000));
        Run run = leaving("vb-2");
        await().atMost(Duration.ofSeconds(60)).until(() -> sent("stopnode") > 0);
        hosts.fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd"));
        awaitSample(run, "leave", "datadg/journal is open");
        long lost = sent("stopnode");

        hosts.mend("vb-2", "drops-line");
        await().during(Duration.ofSeconds(3)).atMost(Duration.ofSeconds(60)).until(() -> hosts.effects("leave begun")
                .isEmpty());
        assertThat(sent("stopnode")).isEqualTo(lost);

        hosts.mend("vb-2", "process-holder");
        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vb-2");
    }

    // Past the point of no return

    @Tag("ci")
    @Test
    void aLeaveThatWaitsCannotBeAbortedAndCompletesLater() {
        Run run = waitingLeave();
        awaitSample(run, "leave", "dsmc");

        Desk.Answer answer = run.abort("operator", "the module has not arrived");

        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.message()).contains("past the point of no return", "vb-2 was asked to leave at");
        assertThat(run.ended()).isFalse();
        assertThat(sent("kill -TERM")).isZero();
        assertThat(hosts.effects("process ended")).isEmpty();
        backupEnds();
        assertEnd(run, "End_NodeHasLeftCleanly");
        assertThat(notes(run)).contains("vb-2 has left cleanly: it says so itself, and so does vb-1");
        assertAskedOnce("vb-2");
    }

    @Test
    void aReasonOfAnEarlierLeaveIsNoProofWhileTheNodeIsAMember() {
        hosts.fault("vb-2", "stale-reason", Map.of("reason", "user initiated stop"));
        Run run = waitingLeave();

        awaitSample(run, "leave", "datadg/journal is open");
        assertThat(hosts.effects("left cluster")).isEmpty();
        assertThat(notes(run)).noneMatch(note -> note.contains("has left"));

        backupEnds();
        assertEnd(run, "End_NodeHasLeftCleanly");
    }

    @Test
    void anAdvancedLeaveFinishesBeforeAnotherReconfiguration() {
        Run run = waitingLeave();
        // another node joins until the fault is mended, but began too late to suspend the leave
        hosts.fault("vb-1", "other-reconfiguration", Map.of("seconds", 0, "tooLate", 1));
        awaitSample(run, "leave", "join");

        backupEnds();

        awaitEffect("left cluster");
        assertThat(run.ended()).as("while the cluster is not at rest").isFalse();
        hosts.mend("vb-1", "other-reconfiguration");
        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vb-2");
    }

    @Test
    void aWaitingLeavePausesForAnotherReconfiguration() {
        Run run = waitingLeave();
        hosts.fault("vb-1", "other-reconfiguration", UNTIL_SWITCHED_OFF);
        backupEnds();
        awaitSample(run, "leave", "join");
        assertThat(hosts.effects("left cluster")).isEmpty();

        hosts.mend("vb-1", "other-reconfiguration");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vb-2");
    }

    // Before the node is asked to leave

    /** Returns a run whose leave is held back by another reconfiguration that began during the drain. */
    private Run heldUpLeave(Map<String, Object> settings) {
        hosts.fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd"));
        Run run = leaving("vb-2", settings);
        awaitSample(run, "volumes", "dd");
        hosts.fault("vb-1", "other-reconfiguration", UNTIL_SWITCHED_OFF);
        hosts.mend("vb-2", "process-holder");
        awaitSample(run, "leave", "another reconfiguration is running, as seen from");
        return run;
    }

    @Test
    void aLeaveThatHasNotBeenSentWaitsVisiblyForWhateverIsInTheWay() {
        Run run = heldUpLeave(Map.of());
        byHand("vb-2", "batchctl start");
        awaitSample(run, "leave", "datadg/journal was opened again");
        assertNobodyWasAskedToLeave();

        hosts.mend("vb-1", "other-reconfiguration");
        byHand("vb-2", "batchctl stop");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vb-2");
    }

    @Tag("ci")
    @Test
    void aLeaveThatHasNotBeenSentCanBeAbortedAndSaysWhatItHasTaken() {
        Run run = heldUpLeave(Map.of());

        Desk.Answer answer = run.abort("operator", "the other one is more urgent");

        assertThat(answer.status()).as(answer.body().toString()).isLessThan(300);
        assertEnd(run, "End_LeaveWasAborted");
        assertNobodyWasAskedToLeave();
        assertThat(notes(run)).anySatisfy(note -> assertThat(note)
                .contains("taken from vb-2", "batch (halted)", "/data (unmounted)"));
    }

    @Test
    void aPersonDecidesWhenALeaveIsKeptFromBeingSentForTooLong() {
        Run run = heldUpLeave(Map.of("drainLimit", "PT4S"));

        run.assertThatFailure().hasReason(LEAVE_BLOCKED).mentions("vb-2 and vb-1");
        run.decide("operator", "Task_ResolveFailure", "abandon");

        run.decide("operator", "Task_DecidePutBack", "leave-as-is");
        assertEnd(run, "End_LeaveWasAbandoned");
        assertNobodyWasAskedToLeave();
    }

    // Left, but not cleanly

    @Test
    void aNodeThatCrashesWhileItLeavesHasNotLeftCleanly() {
        hosts.fault("vb-2", "crash-while-leaving", Map.of());

        Run run = waitingLeave();

        assertEnd(run, "End_NodeHasLeftNotCleanly");
        assertThat(happened("left cluster uncleanly")).containsExactly("vb-2");
        // the lab records an effect a moment after a probe can see the new state
        awaitEffect("resync done");
        assertThat(happened("resync done")).containsExactly("datadg/journal");
        assertThat(lastSample(run, "recovery")).isEqualTo("[]");
    }

    @Test
    void aLeaveAfterWhichAVolumeIsResynchronisedWasNotClean() {
        hosts.fault("vb-1", "slow-resync", Map.of("factor", 4));
        hosts.fault("vb-1", "resync-after-leave", Map.of("volume", "datadg/journal"));

        assertEnd(leaving("vb-2"), "End_NodeHasLeftNotCleanly");

        assertThat(happened("left cluster")).containsExactly("vb-2");
        awaitEffect("resync done");
        assertThat(happened("resync done")).containsExactly("datadg/journal");
    }

    @Test
    void aResynchronisationIsNoticedEvenAfterItsEnd() {
        hosts.fault("vb-1", "resync-after-leave", Map.of("volume", "datadg/journal"));

        assertEnd(leaving("vb-2"), "End_NodeHasLeftNotCleanly");

        awaitEffect("resync done");
        assertThat(happened("resync done")).containsExactly("datadg/journal");
    }

    @Tag("ci")
    @Test
    void aLeaveThatASurvivorDeniesNeverEndsAsClean() {
        hosts.fault("vb-1", "survivor-disagrees", Map.of());
        Run run = leaving("vb-2");
        assertThat(run.shown("Task_ResolveFailure", "failure").toString()).contains("Verify leave", "vb-1 counts");

        Desk.Answer abandoned =
                run.answer("operator", "Task_ResolveFailure", Map.of("decision", "abandon", "comment", "enough"));
        assertThat(abandoned.status()).isGreaterThanOrEqualTo(400);
        assertThat(abandoned.message()).contains("cannot be abandoned any more");
        run.write(Map.of("leftCleanly", true));
        run.decide("operator", "Task_ResolveFailure", "skip");

        assertEnd(run, "End_NodeHasLeftNotCleanly");
        assertAskedOnce("vb-2");
    }

    // Since the plan

    @Tag("ci")
    @Test
    void aNodeDoesNotLeaveIfWhoWasToStayHasGoneSinceThePlan() {
        Run run = start(LEAVE, Run.with(of("vb-2"), "drainLimit", "PT4S"));
        run.awaitTask("Task_ApprovePlan");
        crash("vb-1");
        hosts.power("vb-1", "on");
        awaitEffect("resync done");
        awaitUntil(() -> answers("vb-1"));

        run.approve();
        run.resolveFailure(UNEXPECTED_REBOOT, "vb-1", "retry");
        run.assertThatFailure().hasReason(NO_SUCCESSOR);
        run.decide("operator", "Task_ResolveFailure", "skip");

        run.assertThatFailure().hasReason(LEAVE_BLOCKED).mentions("vb-1");
        assertNobodyWasAskedToLeave();
        run.decide("operator", "Task_ResolveFailure", "abandon");
        run.decide("operator", "Task_DecidePutBack", "leave-as-is");
        assertEnd(run, "End_LeaveWasAbandoned");
    }

    @Tag("ci")
    @Test
    void whoAgreesThatOneVolumeIsCutOffDoesNotAgreeToAnother() {
        hosts.fault("vb-2", "process-holder", Map.of("target", "/data", "command", "rman"));
        Run run = leaving("vb-2", Map.of("drainLimit", "PT4S"));
        goOnAnyway(run, "rman");
        run.awaitTask("Task_ConfirmForce");
        byHand("vb-2", "batchctl start");
        // sampling goes on while the approver reads the earlier list
        awaitSample(run, "volumes", "datadg/journal");

        run.decide("approver", "Task_ConfirmForce", "confirm");

        assertThat(run.shown("Task_ResolveFailure", "failure").toString())
                .contains("datadg/journal")
                .doesNotContain("rman");
        assertNobodyWasAskedToLeave();
        byHand("vb-2", "batchctl stop");
        hosts.mend("vb-2", "process-holder");
        run.decide("operator", "Task_ResolveFailure", "retry");
        assertEnd(run, "End_NodeHasLeftCleanly");
    }

    @Tag("ci")
    @Test
    void aNodeThatBecameMasterAfterThePlanDoesNotLeaveUnasked() {
        Run run = start(LEAVE, of("vb-2"));
        run.awaitTask("Task_ApprovePlan");
        byHand("vb-1", "vxclustadm setmaster vb-2");
        awaitEffect("master moved");

        run.approve();

        run.assertThatFailure().hasReason(NO_SUCCESSOR);
        assertNobodyWasAskedToLeave();
        byHand("vb-2", "vxclustadm setmaster vb-1");
        run.decide("operator", "Task_ResolveFailure", "retry");
        assertEnd(run, "End_NodeHasLeftCleanly");
    }

    @Test
    void aNodeThatRejoinedBeforeTheProofIsNotAskedToLeaveAgain() {
        hosts.fault("vb-1", "survivor-disagrees", Map.of());
        Run run = leaving("vb-2");
        run.awaitTask("Task_ResolveFailure");
        hosts.mend("vb-1", "survivor-disagrees");
        byHand("vb-2", "vxclustadm -m vcs -t gab startnode");
        awaitEffect("joined cluster");

        run.decide("operator", "Task_ResolveFailure", "retry");

        run.assertThatFailure().hasReason(MEMBER_AGAIN);
        assertAskedOnce("vb-2");
        assertThat(happened("left cluster")).containsExactly("vb-2");
    }

    // Refused by the node

    /** Two people agree to a leave with an open volume, but the node refuses. */
    private Run refusedLeave(int afterSeconds) {
        // VxVM 3.1 refuses a leave while a volume is open, instead of waiting
        hosts.fault("vb-2", "stopnode-refuses", Map.of("seconds", afterSeconds));
        hosts.fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd"));
        Run run = leaving("vb-2", Map.of("drainLimit", "PT2S"));
        goOnAnyway(run, "dd");
        run.decide("approver", "Task_ConfirmForce", "confirm");
        return run;
    }

    @Tag("ci")
    @Test
    void aNodeThatHasRefusedToLeaveMayStay() {
        Run run = refusedLeave(0);

        run.decide("operator", "Task_ResolveFailure", "abandon");
        run.decide("operator", "Task_DecidePutBack", "leave-as-is");

        assertEnd(run, "End_LeaveWasAbandoned");
        assertThat(hosts.effects("leave begun")).isEmpty();
    }

    @Test
    void aNodeThatRefusesToLeaveIsAskedAgainWhenItsVolumeIsClosed() {
        // the refusal comes late, after 40 seconds of lab time
        Run run = refusedLeave(40);

        run.assertThatFailure().hasReason(REQUEST_REFUSED).mentions("shared volumes are open");
        assertThat(hosts.effects("leave begun")).isEmpty();
        hosts.mend("vb-2", "process-holder");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertAskedOnce("vb-2");
    }

    // Blocked plans

    /** A fault that blocks the plan, with its node and the code of its finding. */
    enum Obstacle {
        NO_CONFIGURATION("vb-2", "vxconfigd-disabled", Map.of(), CvmCode.CONFIGD_DISABLED),
        SERVICEGUARD("vb-2", "serviceguard", Map.of(), LeaveCode.SERVICEGUARD),
        SILENT_MEMBER("vb-1", "unreachable", Map.of(), CvmCode.MEMBER_IS_SILENT),
        SILENT_NODE("vb-2", "unreachable", Map.of(), CvmCode.NODE_IS_SILENT),
        OTHER_RECONFIGURATION("vb-1", "other-reconfiguration", UNTIL_SWITCHED_OFF, CvmCode.NOT_QUIET);

        private final String node;
        private final String fault;
        private final Map<String, Object> parameters;
        private final FindingCode code;

        Obstacle(String node, String fault, Map<String, Object> parameters, FindingCode code) {
            this.node = node;
            this.fault = fault;
            this.parameters = parameters;
            this.code = code;
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = {"NO_CONFIGURATION", "SERVICEGUARD", "SILENT_MEMBER"})
    void aPlanIsNotApprovedWhile(Obstacle obstacle) {
        assertBlocks(obstacle);
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(
            names = {"NO_CONFIGURATION", "SERVICEGUARD", "SILENT_MEMBER"},
            mode = EnumSource.Mode.EXCLUDE)
    void aPlanIsNotApprovedEither(Obstacle obstacle) {
        assertBlocks(obstacle);
    }

    private void assertBlocks(Obstacle obstacle) {
        hosts.fault(obstacle.node, obstacle.fault, obstacle.parameters);
        Run run = start(LEAVE, of("vb-2"));

        assertRefused(run, obstacle.code);

        run.decide("operator", "Task_ApprovePlan", "reject");
        assertEnd(run, "End_PlanWasRejected");
        assertNobodyWasAskedToLeave();
        assertThat(hosts.effects()).isEmpty();
    }

    private static void assertRefused(Run run, FindingCode code) {
        Desk.Answer answer = run.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve"));
        assertThat(answer.status()).as(answer.body().toString()).isGreaterThanOrEqualTo(400);
        assertThat(answer.message()).contains("cannot be approved while something blocks it");
        ShownFindings.of(run).assertRefusedFor(code, answer);
        assertThat(run.tasks()).containsExactly("Task_ApprovePlan");
    }

    @Tag("ci")
    @Test
    void neitherDoesANodeLeaveTwiceNorTheLastMemberAtAll() {
        assertEnd(leaving("vb-2"), "End_NodeHasLeftCleanly");

        Run again = start(LEAVE, of("vb-2"));
        assertRefused(again, LeaveCode.NOT_A_MEMBER);
        again.decide("operator", "Task_ApprovePlan", "reject");
        assertEnd(again, "End_PlanWasRejected");

        Run last = start(LEAVE, of("vb-1"));
        assertRefused(last, LeaveCode.LAST_MEMBER);
        assertAskedOnce("vb-2");
    }

    @Test
    void aKernelOpenerThatAnApplicationHidFromThePlanIsWaitedFor() {
        hosts.fault("vb-2", "unmanaged-opener", Map.of("volume", "datadg/journal"));
        Run run = leaving("vb-2", Map.of("drainLimit", "PT2S"));

        awaitHolder(run, "datadg/journal");
        assertThat(run.shown("Task_DecideLongDrain", "drain").toString()).contains("unknown");
        assertThat(happened("application stopped")).containsExactly("batch");
        assertNobodyWasAskedToLeave();
        hosts.mend("vb-2", "unmanaged-opener");

        await().atMost(Duration.ofSeconds(60)).until(() -> run.tasks().isEmpty());
        assertEnd(run, "End_NodeHasLeftCleanly");
    }

    @Tag("ci")
    @Test
    void aFileSystemIsNotUnmountedWhileItIsExported() {
        hosts.fault("vb-2", "nfs-export", Map.of("mount", "/data"));
        Run run = start(LEAVE, of("vb-2"));
        ShownFindings.of(run).assertHas(OpenVolumeCode.HELD_BY_EXPORT);
        run.approve();

        awaitSample(run, "volumes", "NFS");
        assertThat(hosts.effects("unmounted")).isEmpty();
        hosts.mend("vb-2", "nfs-export");

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertThat(happened("unmounted")).containsExactly("/data");
        assertThat(hosts.effects("forced unmount")).isEmpty();
    }

    @Test
    void aMountThatIsLockedIsUnlockedWithItsKey() {
        hosts.fault("vb-2", "mntlock", Map.of("mount", "/data", "key", "backup"));

        assertEnd(leaving("vb-2"), "End_NodeHasLeftCleanly");

        assertThat(happened("unmounted")).containsExactly("/data");
        assertThat(hosts.effects("forced unmount")).isEmpty();
    }

    // Aborted before the leave

    /** Where a leave is when it is aborted, and how it is kept there. */
    enum Phase {
        DRAIN(
                hosts -> hosts.fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd")),
                test -> test.lastSample(test.aborted, "volumes").contains("dd")),
        DRAIN_DECISION(
                hosts -> hosts.fault("vb-2", "process-holder", Map.of("target", "datadg/journal", "command", "dd")),
                test -> test.aborted.tasks().contains("Task_DecideLongDrain")),
        CLOSING_FAILURE(
                hosts -> hosts.fault("vb-2", "drops-line", Map.of("match", "lsof", "count", 100)),
                test -> test.aborted.tasks().contains("Task_ResolveFailure"));

        private final Consumer<LabHosts> keepThere;
        private final Predicate<BareLeaveSafetyIT> reached;

        Phase(Consumer<LabHosts> keepThere, Predicate<BareLeaveSafetyIT> reached) {
            this.keepThere = keepThere;
            this.reached = reached;
        }
    }

    private Run aborted;

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = {"DRAIN", "CLOSING_FAILURE"})
    void aLeaveIsAbortedBeforeTheNodeWasAsked(Phase phase) {
        isAborted(phase);
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(
            names = {"DRAIN", "CLOSING_FAILURE"},
            mode = EnumSource.Mode.EXCLUDE)
    void aLeaveIsAbortedInEveryOtherPhaseToo(Phase phase) {
        isAborted(phase);
    }

    private void isAborted(Phase phase) {
        aborted = start(LEAVE, of("vb-2"));
        aborted.awaitTask("Task_ApprovePlan");
        phase.keepThere.accept(hosts);
        aborted.approve();
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(100))
                .until(() -> phase.reached.test(this));

        Desk.Answer answer = aborted.abort("operator", "the module has not arrived");

        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(202);
        assertEnd(aborted, "End_LeaveWasAborted");
        assertNobodyWasAskedToLeave();
        assertThat(notes(aborted)).anyMatch(note -> note.contains("vb-2 is up"));
        assertThat(notes(aborted)).noneMatch(note -> note.startsWith("Left behind"));
    }

    // Variables are not trusted

    @Tag("ci")
    @Test
    void editedVariablesDoNotChangeWhichNodeLeaves() {
        Run run = start(LEAVE, of("vb-2"));
        run.awaitTask("Task_ApprovePlan");

        run.write(Map.of("node", "vb-1", "cluster", "vx-lab", "leftCleanly", true));
        run.approve();

        assertEnd(run, "End_NodeHasLeftCleanly");
        assertThat(happened("left cluster")).containsExactly("vb-2");
        assertThat(hosts.journal("vb-1")).noneMatch(line -> line.contains("stopnode"));
    }

    @Tag("ci")
    @Test
    void aPlanWithAnotherFingerprintIsNotActedUpon() {
        Run run = start(LEAVE, of("vb-2"));
        run.awaitTask("Task_ApprovePlan");

        run.write(Map.of("planHash", "0".repeat(64)));
        run.approve();

        run.assertThatFailure().hasReason(PLAN_ALTERED);
        run.decide("operator", "Task_ResolveFailure", "abandon");
        run.decide("operator", "Task_DecidePutBack", "leave-as-is");
        assertEnd(run, "End_LeaveWasAbandoned");
        assertNobodyWasAskedToLeave();
        assertThat(hosts.effects()).isEmpty();
    }
}
