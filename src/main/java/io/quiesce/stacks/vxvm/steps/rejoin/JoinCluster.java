package io.quiesce.stacks.vxvm.steps.rejoin;

import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.REQUEST_REFUSED;
import static io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason.STALE_RECOVERY_MARK;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.Cautions;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Clustering;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import io.quiesce.stacks.vxvm.cluster.Witnesses;
import io.quiesce.stacks.vxvm.plan.JoinCode;
import io.quiesce.stacks.vxvm.plan.JoinProof;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict;
import io.quiesce.stacks.vxvm.plan.JoinProof.JoinVerdict.NotJoined;
import io.quiesce.stacks.vxvm.steps.state.ChangeKind;
import io.quiesce.stacks.vxvm.steps.state.ClusterMembers;
import io.quiesce.stacks.vxvm.steps.state.LeaveChanges;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.RejoinPlan;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The step waits out a temporary refusal. Any other refusal fails the step, so that the operator decides. */
@Described(
        name = "Join cluster",
        version = 3,
        text = "Joins the node to the cluster, through VCS or directly. The request runs only once, unless a recovery"
                + " blocked it; then it is repeated afterwards. The step waits until the node and the other members"
                + " agree that it has joined, as long as waiting can help. If the members cite a recovery but no"
                + " volume is recovering, an operator is asked after the timeout.",
        inputs =
                @Described.Input(
                        name = "drainLimit",
                        label = "Limit",
                        text = "For how long the members may refuse the node while nothing is recovered, before a "
                                + "person is asked. ${drainLimit}: as the run was started.",
                        kind = InputKind.DURATION,
                        defaultValue = "${drainLimit}"),
        changes = NodeScope.CLUSTER,
        plan = true,
        needs = "waitForRecovery")
@Component
record JoinCluster(NodeRounds rounds, Cautions cautions, SentChanges changes) implements Step {

    private static final String DRAIN = "join";

    /** A node, and what it and the others report. */
    private record Joining(RejoinPlan plan, Reading<Member> own, Map<String, Reading<Member>> others) {}

    @Override
    public Outcome run(Run run) {
        List<Joining> nodes = probe(run, RejoinPlan.approved(run));
        // every node is asked before the step waits for any
        return NodeRounds.together(nodes.stream()
                        .flatMap(node -> advance(run, node).stream())
                        .toList())
                .orElseGet(() -> finish(run, nodes));
    }

    /** A restart goes on without a silent node that a person has skipped, and takes the other nodes as its witnesses. */
    private static List<Joining> probe(Run run, List<RejoinPlan> plans) {
        boolean isWhole = Leaves.isWholeCluster(run);
        Map<String, Reading<Member>> readings = new TreeMap<>(new ClusterMembers(run)
                .probeEach(
                        run.clusterName(),
                        plans.stream()
                                .flatMap(plan -> Stream.concat(Stream.of(plan.node()), plan.members().stream()))
                                .toList()));
        if (isWhole && !Member.answeredAmong(readings).isEmpty()) {
            Set<String> skipped = run.participants().absentFor(Absence.SKIPPED_AT_POWER_ON);
            readings.entrySet()
                    .removeIf(node -> skipped.contains(node.getKey()) && NodeRounds.isOffTheNetwork(node.getValue()));
        }
        return plans.stream()
                .flatMap(plan -> Stream.ofNullable(readings.get(plan.node())).map(own -> {
                    Map<String, Reading<Member>> others = new TreeMap<>(readings);
                    others.remove(plan.node());
                    return new Joining(own.asOptional().map(plan::completedBy).orElse(plan), own, others);
                }))
                .toList();
    }

    /** Empty once the node has joined. */
    private Optional<Outcome> advance(Run run, Joining node) {
        RejoinPlan plan = node.plan();
        JoinVerdict verdict = JoinProof.judge(
                plan.host(), node.own(), node.others(), plan.reasonBefore(), Leaves.isWholeCluster(run));
        return verdict instanceof NotJoined notJoined
                ? Optional.of(advance(rounds.round(this, run, plan.target()), node, notJoined))
                : Optional.empty();
    }

    private Outcome advance(NodeRound round, Joining node, NotJoined verdict) {
        if (node.own() instanceof Reading.NotRead<Member> silent) {
            return round.unanswered(silent);
        }
        Optional<Outcome> unreadable = round.ifAnyUnreadable(node.others());
        if (unreadable.isPresent()
                && !Witnesses.of(node.others()).suffice(node.others().size())) {
            return unreadable.get();
        }
        Membership membership = node.own().orElseThrow().membership();
        if (round.run().round() > 0 && JoinProof.wasTurnedAway(membership)) {
            forgetJoin(round.run(), round.node());
            return joinAfterRecovery(round, node.plan(), verdict, Recovery.of(node.others()));
        }
        return membership.state() == MembershipState.OUT
                ? join(round, node.plan(), verdict)
                : awaitJoin(round, verdict);
    }

    private Outcome finish(Run run, List<Joining> nodes) {
        Drains.saveSample(run, DRAIN, "reasons", List.of());
        for (Joining each : nodes) {
            String node = each.plan().node();
            // the join's job may outlive the step, so its directory is not removed automatically
            forgetJoin(run, each.plan().target());
            LeaveChanges.close(run, node, ChangeKind.MEMBERSHIP, "");
            cautions.clear(run.clusterName(), node, GabPortCheck.TOPIC, run.now());
            run.memory().put(RestoreLookup.JOINED, node, each.plan().host());
            run.note(node + " is a member: " + VxvmStepSentences.agreementClause(each.others()));
            // the record of a reboot stays open until all is back, so that a rejoin can finish the work
            LeaveRecords.change(
                    run, node, record -> record.isPastReturn() ? record : record.withLeave(LeaveProgress.BACK));
        }
        return Outcome.done();
    }

    /** A node that joins by itself has no such job. */
    private void forgetJoin(Run run, Target node) {
        if (changes.wasSent(run, node, Clustering.JOIN)) {
            new Clustering(run.runner()).forgetJoin(node);
        }
    }

    private Outcome joinAfterRecovery(NodeRound round, RejoinPlan plan, NotJoined verdict, Recovery recovery) {
        if (!recovery.volumes().isEmpty()) {
            return waitWithoutLimit(round, verdict.why(), RecoveryRows.volumeRows(recovery));
        }
        List<Sample> samples = round.run().transcript().samples(DRAIN);
        Duration quiet = Duration.between(
                quietSince(round.run().since(), samples), round.run().now());
        return quiet.compareTo(NodeRounds.drainLimit(round.run())) < 0
                ? join(round, plan, verdict)
                : round.failed(STALE_RECOVERY_MARK, VxvmStepSentences.staleRecoveryMark(quiet));
    }

    private Outcome join(NodeRound round, RejoinPlan plan, NotJoined verdict) {
        if (plan.actor() == Actor.SERVICEGUARD) {
            return round.failed(REQUEST_REFUSED, JoinCode.SERVICEGUARD.text());
        }
        if (plan.actor() == Actor.UNCLEAR
                || (plan.actor() == Actor.VCS && plan.cvmGroup().isEmpty())) {
            return round.disturbed(REQUEST_REFUSED, JoinCode.ACTOR_UNCLEAR.text());
        }
        Optional<String> refusal = NodeRounds.refusal(
                new Clustering(round.runner()).join(round.node(), plan.actor(), plan.cvmGroup(), plan.host()));
        if (refusal.isEmpty()) {
            return awaitJoin(round, verdict);
        }
        // without a monitor, startnode itself was refused, so the reason is current; under VCS it may be stale
        return plan.actor() == Actor.NONE && wasTurnedAway(round)
                ? waitWithoutLimit(round, JoinProof.RECOVERY_IN_PROGRESS, List.of())
                : round.refused("The join command failed", refusal.get());
    }

    private boolean wasTurnedAway(NodeRound round) {
        Reading<Membership> membership = round.readMembership();
        return membership.asOptional().filter(JoinProof::wasTurnedAway).isPresent();
    }

    private Outcome awaitJoin(NodeRound round, NotJoined verdict) {
        if (verdict instanceof JoinVerdict.NotAdmitted && round.run().round() > 0) {
            return round.refused("The node was not admitted", verdict.why());
        }
        if (verdict instanceof JoinVerdict.JoinPending) {
            return waitWithoutLimit(round, verdict.why(), List.of());
        }
        recordWait(round, verdict.why(), List.of());
        return round.againUntilOverdue(NodeRounds.sentence(verdict.why()));
    }

    private Outcome waitWithoutLimit(NodeRound round, String reason, List<DrainRow> recovering) {
        recordWait(round, reason, recovering);
        return round.again();
    }

    /** Records a sample with one row for the reason and one for each volume in recovery. */
    private void recordWait(NodeRound round, String reason, List<DrainRow> recovering) {
        List<DrainRow> rows = new ArrayList<>(recovering);
        rows.add(0, new DrainRow(reason, round.node().node(), "waits"));
        Drains.saveSample(round.run(), DRAIN, "reasons", rows);
    }

    /** Returns the time of the last sample with a volume in recovery, or {@code begun} if there is no later one. */
    static Instant quietSince(Instant begun, List<Sample> samples) {
        return samples.stream()
                .filter(sample -> sample.at().isAfter(begun) && sample.left() > 1)
                .map(Sample::at)
                .max(Comparator.naturalOrder())
                .orElse(begun);
    }
}
