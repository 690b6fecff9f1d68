package io.quiesce.stacks.vxvm.steps.leave;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.LEAVE_BLOCKED;
import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.MEMBER_AGAIN;
import static io.quiesce.steps.support.StepFailureReason.NOT_SENT;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveProof;
import io.quiesce.stacks.vxvm.plan.LeaveWait;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.ForcedLeaveConsent;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Asks the node at hand to leave the cluster, and waits until it is out. The request runs as a job, which the node starts once
 * per attempt, even if the connection or the engine fails. If the answer is lost, the step sends the same command again
 * to learn the job's result.
 *
 * <p>The step records the point of no return before it sends the request. While it waits, it stores each probe as a
 * sample with the reasons for the delay.
 */
@Described(
        name = "Leave cluster",
        version = 2,
        text = "The step checks a last time whether anything stands in the way of the leave. Then it"
                + " asks the node to leave. The node acts on this request only once, even if the "
                + "connection is lost. The request cannot be undone. The step waits until "
                + "the node is out, however long that takes.",
        sets = @Described.Sets(name = "leftCleanly", text = "false: that it left cleanly has to be proved afterwards"),
        changes = NodeScope.LEAVING_NODE,
        plan = true,
        needs = {"proveVolumesClosed", "handOverMaster or surveyMembersForShutdown", "waitUntilNodeMayLeave"},
        owes = "verifyLeave")
@Component
record LeaveCluster(NodeRounds rounds) implements Step {

    @Override
    public Outcome run(Run run) {
        return Leaves.remaining(run).stream()
                .findFirst()
                .map(plan -> leave(run, plan))
                .orElseGet(() -> Outcome.done(Map.of("leftCleanly", false)));
    }

    private Outcome leave(Run run, LeavePlan plan) {
        NodeRound round = rounds.round(this, run, plan.target()).skippedBy(VxvmStepSentences.IF_LEAVE_IS_SKIPPED);
        LeaveRecord record = round.record();
        Reading<Membership> membership = round.readMembership();
        if (LeaveProof.isOut(membership).orElse(false)) {
            round.recordAndOpenChange(
                    before -> before.withMirrors(plan.mirrors()).withLeave(LeaveProgress.OUT));
            round.recordWait(List.of());
            return Outcome.done(Map.of("leftCleanly", false));
        }
        if (record.leave() == LeaveProgress.BACK
                || (record.leave() == LeaveProgress.OUT
                        && membership.asOptional().isPresent())) {
            membership.asOptional().ifPresent(now -> LeaveChanges.closeIfJoined(run, plan.node(), now));
            return round.failed(
                    MEMBER_AGAIN,
                    plan.node() + " was out of the cluster and is a member again."
                            + " It is not asked to leave a second time by this run.");
        }
        return record.isPastReturn()
                ? round.ifUnreadable(membership).orElseGet(() -> followLeave(round, plan, record))
                : round.checkMayStop().orElseGet(() -> beginLeave(round, plan, record, membership));
    }

    private Outcome beginLeave(NodeRound round, LeavePlan plan, LeaveRecord record, Reading<Membership> membership) {
        List<String> obstacles = new ArrayList<>(LeaveObstacles.find(plan, LeaveProbe.read(round, plan, membership)));
        if (Leaves.isWholeCluster(round.run())) {
            // a shutdown does not ask whether the others can spare the node, which would show these too
            obstacles.addAll(WaitUntilNodeMayLeave.obstaclesOfOthers(
                    round.run(), plan, round.members().probeRemaining()));
        }
        if (!obstacles.isEmpty()) {
            return round.haltApplications(plan.applications()).orElseGet(() -> heldUp(round, obstacles));
        }
        round.endWait();
        passPointOfNoReturn(round, plan);
        Reading<ChangeReceipt> answer = sendRequest(round, plan);
        if (answer instanceof NotRead<ChangeReceipt> lost && wasNeverSent(lost)) {
            clearPointOfNoReturn(round, plan);
            return lost.isSilence()
                    ? heldUp(round, List.of("the node could not be asked to leave: " + lost.why()))
                    : round.failed(NOT_SENT, NodeRounds.sentence(lost.why()));
        }
        return recordAnswer(round, plan, record, answer)
                .orElseGet(() -> waitFor(round, "the node has just been asked to leave"));
    }

    private Outcome followLeave(NodeRound round, LeavePlan plan, LeaveRecord record) {
        Reading<VolumeUsage> volumeUsage = LeaveProbe.readVolumeUsage(round, plan);
        if (mayAskAgain(round, plan, record, volumeUsage)) {
            Optional<Outcome> no = record.leave() == LeaveProgress.ASKED ? round.checkMayStop() : Optional.empty();
            Optional<Outcome> refused = no.or(() -> recordAnswer(round, plan, record, sendRequest(round, plan)));
            if (refused.isPresent()) {
                return refused.get();
            }
        }
        // an unconfirmed request cannot be sent again without knowing the open volumes
        return round.ifUnreadable(volumeUsage)
                .filter(any -> record.leave() == LeaveProgress.ASKED)
                .orElseGet(() -> awaitLeave(round, plan, volumeUsage));
    }

    /**
     * Whether to send the same request again. An unconfirmed request may start the leave, so the volumes must be closed
     * but for the holders that two people agreed to cut off. An accepted request starts nothing, and only reveals a later refusal. Under VCS that
     * is unnecessary, because the first answer is final.
     */
    private boolean mayAskAgain(NodeRound round, LeavePlan plan, LeaveRecord record, Reading<VolumeUsage> volumeUsage) {
        if (record.leave() == LeaveProgress.ACCEPTED) {
            // after a person's retry, the same command would be a second request
            return plan.actor() == Actor.NONE && !wasAskedByEarlierAttempt(round);
        }
        ForcedLeaveConsent agreed = round.forcedLeaveConsent();
        return volumeUsage instanceof Reading.Read<VolumeUsage> read
                && (read.value().allClosed()
                        || (agreed.isForced()
                                && agreed.uncovered(HeldVolumes.all(plan.node(), read.value()))
                                        .isEmpty()));
    }

    private boolean wasAskedByEarlierAttempt(NodeRound round) {
        return round.run()
                .transcript()
                .pointOfNoReturn()
                .filter(point -> point.since().isBefore(round.run().since()))
                .isPresent();
    }

    /** Reports obstacles as temporary. The request has not been sent, and a new obstacle may clear in a moment. */
    private Outcome heldUp(NodeRound round, List<String> obstacles) {
        round.recordWait(obstacles);
        return round.disturbed(LEAVE_BLOCKED, VxvmStepSentences.notAsked(obstacles));
    }

    private void passPointOfNoReturn(NodeRound round, LeavePlan plan) {
        // each survivor counts the recovered blocks of the whole cluster; the second is a spare
        List<String> counting = plan.survivors().stream().limit(2).toList();
        Map<String, Map<String, Long>> recovered = round.members().recoveredBlocks(plan.cluster(), counting);
        if (Leaves.isOfOneNode(round.run(), LeavePreflightResult::detachesMirrors)) {
            LeaveChanges.openMirrors(round.run(), plan.node());
        }
        round.recordAndOpenChange(before ->
                before.withRecovered(recovered).withMirrors(plan.mirrors()).withLeave(LeaveProgress.ASKED));
        round.run().transcript().recordPointOfNoReturn(plan.node());
        round.note("%s is asked to leave %s; this cannot be undone".formatted(plan.node(), plan.cluster()));
    }

    private static Reading<ChangeReceipt> sendRequest(NodeRound round, LeavePlan plan) {
        return new Clustering(round.runner()).leave(round.node(), plan.actor(), plan.cvmGroup(), plan.host());
    }

    /** Returns an outcome only if the node refused. A lost answer leaves the record as it is. */
    private Optional<Outcome> recordAnswer(
            NodeRound round, LeavePlan plan, LeaveRecord record, Reading<ChangeReceipt> answer) {
        if (answer instanceof NotRead<ChangeReceipt>) {
            return Optional.empty();
        }
        Optional<String> refusal = NodeRounds.refusal(answer);
        if (refusal.isPresent()) {
            clearPointOfNoReturn(round, plan);
            return Optional.of(round.refused("The node was asked to leave and refused", refusal.get()));
        }
        if (record.leave() != LeaveProgress.ACCEPTED) {
            round.changeRecord(before -> before.withLeave(LeaveProgress.ACCEPTED));
        }
        return Optional.empty();
    }

    /**
     * Whether the request certainly did not reach the node. A cancelled command does not count, because another engine
     * may have taken over the step and sent the request.
     */
    private static boolean wasNeverSent(NotRead<ChangeReceipt> lost) {
        return lost.result() instanceof CommandResult.NotStarted notStarted
                && notStarted.reason() != CommandResult.Reason.CANCELLED;
    }

    private void clearPointOfNoReturn(NodeRound round, LeavePlan plan) {
        round.changeRecord(before -> before.withLeave(LeaveProgress.NOT_ASKED));
        round.closeChange(ChangeKind.MEMBERSHIP, "");
        round.closeChange(ChangeKind.MIRRORS, "");
        round.run().memory().get(LeaveRecord.MEMO).stream()
                .filter(LeaveRecord::isPastReturn)
                .findFirst()
                .ifPresentOrElse(
                        earlier -> round.run().transcript().recordPointOfNoReturn(earlier.node()),
                        round.run().transcript()::clearPointOfNoReturn);
        round.note("%s did not accept the request to leave".formatted(plan.node()));
    }

    private Outcome awaitLeave(NodeRound round, LeavePlan plan, Reading<VolumeUsage> volumeUsage) {
        Reading<Member> member = round.readMember();
        Map<String, Reading<Member>> survivors = round.members().probeEach(plan.cluster(), plan.survivors());
        if (member instanceof NotRead<Member> silent && NodeRounds.isOffTheNetwork(silent) && survivors.isEmpty()) {
            // nobody else can say what has become of the last member
            return round.unanswered(silent);
        }
        if (NodeRounds.isOffTheNetwork(member)
                && LeaveProof.judge(plan, member, survivors) instanceof LeaveProof.LeaveVerdict.LeftUncleanly) {
            round.note("%s cannot be reached, and the remaining members say that it is gone".formatted(plan.node()));
            return Outcome.done(Map.of("leftCleanly", false));
        }
        return round.ifAnyUnreadable(survivors)
                .filter(any -> NodeRounds.isOffTheNetwork(member))
                .orElseGet(() -> waitFor(round, LeaveWait.explanation(plan, member, volumeUsage, survivors)));
    }

    private Outcome waitFor(NodeRound round, String reason) {
        round.recordWait(List.of(reason));
        return round.again();
    }
}
