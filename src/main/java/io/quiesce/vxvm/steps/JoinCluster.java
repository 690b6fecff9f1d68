package io.quiesce.vxvm.steps;

import io.quiesce.basics.Durations;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.Asked;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Drains;
import io.quiesce.transcript.Sample;
import io.quiesce.transcript.Transcript;
import io.quiesce.vxvm.Actor;
import io.quiesce.vxvm.Clustering;
import io.quiesce.vxvm.JoinProof;
import io.quiesce.vxvm.JoinProof.Verdict;
import io.quiesce.vxvm.Member;
import io.quiesce.vxvm.Membership;
import io.quiesce.vxvm.Recovery;
import io.quiesce.vxvm.steps.LeaveRecord.Leave;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.InputKind;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** The step waits out a temporary refusal. Any other refusal fails the step, so that the operator decides. */
@Described(
        name = "Join cluster",
        version = 3,
        text = "The step asks the node to join the cluster, through VCS or directly. The node acts on "
                + "this request only once. If a recovery kept the node out, the step asks again after the "
                + "recovery. It waits until the node and the other members agree that the node has joined. "
                + "It goes on waiting while time alone may help. If the members refuse the node because of a "
                + "recovery although no volume is recovered, a person is asked after the limit.",
        inputs =
                @Described.Input(
                        name = "drainLimit",
                        label = "Limit",
                        text = "For how long the members may refuse the node while nothing is recovered, before a "
                                + "person is asked. ${drainLimit}: as the run was started.",
                        kind = InputKind.DURATION,
                        defaultValue = "${drainLimit}"),
        destructive = true,
        plan = true,
        needs = "waitForRecovery")
@Component
final class JoinCluster implements Step {

    private static final String STEP = "Join cluster";
    private static final String DRAIN = "join";

    /** A recovery bit of the node may be left on the members after their master has crashed: Veritas article TECH16284. */
    private static final String REFUSED_FOR_NOTHING =
            "The members refuse the node because of a recovery, but no volume has been recovered for %s. After a crash of"
                    + " the master, the mark of an old recovery can be left on the members (Veritas article TECH16284).";

    private final ApprovedPlan plans;
    private final LeaveRecords records;
    private final ClusterMembers members;
    private final LeaveSteps steps;
    private final Drains drains;
    private final Transcript transcript;
    private final Clock clock;

    JoinCluster(
            ApprovedPlan plans,
            LeaveRecords records,
            ClusterMembers members,
            LeaveSteps steps,
            Drains drains,
            Transcript transcript,
            Clock clock) {
        this.plans = plans;
        this.records = records;
        this.members = members;
        this.steps = steps;
        this.drains = drains;
        this.transcript = transcript;
        this.clock = clock;
    }

    @Override
    public Outcome run(Assignment assignment) {
        RejoinPlan plan = plans.of(assignment.rootId(), SurveyedRejoin.class).plan();
        Target node = new Target(plan.cluster(), plan.node());
        Reading<Member> own = members.one(node, assignment.runner());
        Map<String, Reading<Member>> others = members.these(plan.cluster(), plan.members(), assignment.runner());
        Verdict verdict = JoinProof.of(plan.host(), own, others, plan.reasonBefore());
        if (verdict instanceof Verdict.Joined) {
            drains.keep(assignment, DRAIN, "reasons", List.of());
            transcript.note(assignment.rootId(), plan.node() + " is a member: " + LeaveSteps.bothSides(others));
            records.change(
                    assignment.rootId(), record -> record.withNode(plan.node()).withLeave(Leave.BACK));
            return Outcome.done();
        }
        if (own instanceof Reading.NotRead<Member> silent) {
            return steps.silent(assignment, STEP, node, silent, "");
        }
        Membership membership = own.asOptional().orElseThrow().membership();
        if (membership.state() == Membership.State.OUT) {
            if (assignment.round() > 0 && JoinProof.wasTurnedAway(membership)) {
                new Clustering(assignment.runner()).forgetJoin(node);
                List<Drains.Row> recovering = RecoveryRows.of(Recovery.of(others));
                if (!recovering.isEmpty()) {
                    return waits(assignment, plan, why(verdict), recovering);
                }
                Duration quiet = quietFor(assignment);
                if (quiet.compareTo(LeaveSteps.drainLimit(assignment)) >= 0) {
                    return steps.failed(
                            assignment, STEP, node, REFUSED_FOR_NOTHING.formatted(Durations.text(quiet)), "");
                }
            }
            Optional<Outcome> refused = ask(assignment, plan, node);
            if (refused.isPresent()) {
                return refused.get();
            }
        }
        if (verdict instanceof Verdict.Refused refused && assignment.round() > 0) {
            return steps.failed(
                    assignment,
                    STEP,
                    node,
                    "The node was not admitted: %s".formatted(LeaveSteps.sentence(refused.why())),
                    "");
        }
        if (verdict instanceof Verdict.Waiting) {
            return waits(assignment, plan, why(verdict), List.of());
        }
        keep(assignment, plan, why(verdict), List.of());
        return steps.againOrFailed(assignment, STEP, node, LeaveSteps.sentence(why(verdict)), "");
    }

    private Optional<Outcome> ask(Assignment assignment, RejoinPlan plan, Target node) {
        Reading<Asked> asked =
                new Clustering(assignment.runner()).join(node, plan.actor(), plan.cvmGroup(), plan.host());
        return LeaveSteps.refusal(asked).map(refusal -> refused(assignment, plan, node, refusal));
    }

    private Outcome refused(Assignment assignment, RejoinPlan plan, Target node, String refusal) {
        // without a monitor, startnode itself was refused, so the reason is current; under VCS it may be stale
        if (plan.actor() == Actor.NONE
                && members.membership(node, assignment.runner())
                        .asOptional()
                        .filter(JoinProof::wasTurnedAway)
                        .isPresent()) {
            return waits(assignment, plan, JoinProof.RECOVERY_IN_PROGRESS, List.of());
        }
        return steps.failed(
                assignment,
                STEP,
                node,
                "The node was asked to join and refused: %s".formatted(LeaveSteps.sentence(refusal)),
                "");
    }

    /** Records a sample and schedules the next probe, without a time limit. */
    private Outcome waits(Assignment assignment, RejoinPlan plan, String why, List<Drains.Row> recovering) {
        keep(assignment, plan, why, recovering);
        return steps.again(assignment);
    }

    /** Records a sample with one row for the reason and one for each volume in recovery. */
    private void keep(Assignment assignment, RejoinPlan plan, String why, List<Drains.Row> recovering) {
        List<Drains.Row> rows = new ArrayList<>(List.of(new Drains.Row(why, plan.node(), "waits", "")));
        rows.addAll(recovering);
        drains.keep(assignment, DRAIN, "reasons", rows);
    }

    /** Returns how long this attempt at the step has seen no volume in recovery. */
    private Duration quietFor(Assignment assignment) {
        Instant since = quietSince(assignment.since(), transcript.samples(assignment.rootId(), DRAIN));
        return Duration.between(since, Instant.now(clock));
    }

    /** Returns the time of the last sample with a volume in recovery, or {@code begun} if there is no later one. */
    static Instant quietSince(Instant begun, List<Sample> samples) {
        return samples.stream()
                .filter(sample -> sample.at().isAfter(begun) && sample.left() > 1)
                .map(Sample::at)
                .max(Comparator.naturalOrder())
                .orElse(begun);
    }

    private static String why(Verdict verdict) {
        if (verdict instanceof Verdict.Waiting waiting) {
            return waiting.why();
        }
        if (verdict instanceof Verdict.Refused refused) {
            return refused.why();
        }
        return verdict instanceof Verdict.Unknown unknown ? unknown.why() : "";
    }
}
