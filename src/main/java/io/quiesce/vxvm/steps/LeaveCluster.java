package io.quiesce.vxvm.steps;

import io.quiesce.command.CommandResult;
import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.hosts.Asked;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.transcript.Transcript;
import io.quiesce.vxvm.Actor;
import io.quiesce.vxvm.Clustering;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.LeaveProof;
import io.quiesce.vxvm.Member;
import io.quiesce.vxvm.Membership;
import io.quiesce.vxvm.Openness;
import io.quiesce.vxvm.steps.LeaveRecord.Leave;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * The request is one act, which the node starts once per attempt, even if the connection or the engine fails. If the
 * answer is lost, the step sends the same act again to learn its result.
 *
 * <p>The step records the point of no return before it sends the request. While it waits, it stores each probe as a
 * sample with the reasons for the delay.
 */
@Described(
        name = "Leave cluster",
        version = 2,
        text = "The step looks a last time whether anything stands in the way of the leave. Then it asks "
                + "the node to leave. The node acts on this request only once, even if the connection is "
                + "lost. From the request on there is no way back. The step waits until the node is out, "
                + "however long that takes.",
        sets = @Described.Sets(name = "leftCleanly", text = "false: that it left cleanly has to be proved afterwards"),
        destructive = true,
        plan = true,
        needs = {"proveVolumesClosed", "handOverMaster", "waitUntilNodeMayLeave"},
        owes = "verifyLeave")
@Component
final class LeaveCluster implements Step {

    static final String STEP = "Leave cluster";
    private static final String SKIPPING =
            "The run ends as if the node had left, but not cleanly: look at the cluster yourself.";

    private final ApprovedPlan plans;
    private final LeaveRecords records;
    private final ClusterMembers members;
    private final LeaveSteps steps;
    private final LeaveLook look;
    private final Transcript transcript;

    LeaveCluster(
            ApprovedPlan plans,
            LeaveRecords records,
            ClusterMembers members,
            LeaveSteps steps,
            LeaveLook look,
            Transcript transcript) {
        this.plans = plans;
        this.records = records;
        this.members = members;
        this.steps = steps;
        this.look = look;
        this.transcript = transcript;
    }

    @Override
    public Outcome run(Assignment assignment) {
        LeavePlan plan = plans.of(assignment.rootId(), SurveyedLeave.class).plan();
        Target node = new Target(plan.cluster(), plan.node());
        LeaveRecord record = records.of(assignment.rootId());
        Reading<Membership> membership = members.membership(node, assignment.runner());
        if (LeaveProof.isOut(membership).orElse(false)) {
            records.change(assignment.rootId(), before -> before.withLeave(Leave.OUT));
            steps.waitsFor(assignment, plan, List.of());
            return Outcome.done(Map.of("leftCleanly", false));
        }
        if (record.leave() == Leave.OUT && membership.asOptional().isPresent()) {
            return steps.failed(
                    assignment,
                    STEP,
                    node,
                    "%s was out of the cluster and is a member again. It is not asked to leave a second time by this run."
                            .formatted(plan.node()),
                    SKIPPING);
        }
        if (!record.isPastReturn()) {
            List<String> seen = LeaveObstacles.of(plan, look.before(assignment, plan, membership));
            return seen.isEmpty()
                    ? ask(assignment, plan, node, record).orElseGet(() -> {
                        steps.waitsFor(assignment, plan, List.of("the node has just been asked to leave"));
                        return steps.again(assignment);
                    })
                    : heldUp(assignment, plan, node, seen);
        }
        Reading<Openness> openness = members.openness(node, assignment.runner());
        return (mayAskAfter(plan, record, openness) ? ask(assignment, plan, node, record) : Optional.<Outcome>empty())
                .orElseGet(() -> waits(assignment, plan, node, openness));
    }

    /**
     * Whether to send the same request again. An unconfirmed request may start the leave, so the volumes must be closed
     * unless the leave is forced. An accepted request starts nothing, and only reveals a later refusal. Under VCS that
     * is unnecessary, because the first answer is final.
     */
    private static boolean mayAskAfter(LeavePlan plan, LeaveRecord record, Reading<Openness> openness) {
        return record.leave() == Leave.ACCEPTED
                ? plan.actor() == Actor.NONE
                : record.isForced() && openness.asOptional().isPresent()
                        || openness.asOptional().filter(Openness::allClosed).isPresent();
    }

    /** Reports obstacles as temporary. The request has not been sent, and a new obstacle may clear in a moment. */
    private Outcome heldUp(Assignment assignment, LeavePlan plan, Target node, List<String> seen) {
        steps.waitsFor(assignment, plan, seen);
        return steps.disturbed(assignment, STEP, node, LeaveSteps.notAsked(seen), SKIPPING);
    }

    /** Sends the request. Returns an outcome only if the node refused or the request was certainly not sent. */
    private Optional<Outcome> ask(Assignment assignment, LeavePlan plan, Target node, LeaveRecord record) {
        boolean first = !record.isPastReturn();
        if (first) {
            Map<String, Map<String, Long>> recovered =
                    members.recovered(plan.cluster(), counting(plan), assignment.runner());
            records.change(assignment.rootId(), before -> before.withRecovered(recovered)
                    .withLeave(Leave.ASKED));
            transcript.passesPointOfNoReturn(assignment.rootId(), plan.node());
            transcript.note(
                    assignment.rootId(),
                    "%s is asked to leave %s; from here on there is no way back"
                            .formatted(plan.node(), plan.cluster()));
        }
        Reading<Asked> asked =
                new Clustering(assignment.runner()).leave(node, plan.actor(), plan.cvmGroup(), plan.host());
        if (asked instanceof NotRead<Asked> lost) {
            return first && lost.result() instanceof CommandResult.NotStarted notStarted && isOurs(notStarted)
                    ? neverSent(
                            assignment,
                            plan,
                            node,
                            lost.why(),
                            notStarted.reason().mayPass())
                    : Optional.empty();
        }
        Optional<String> refusal = LeaveSteps.refusal(asked);
        if (refusal.isPresent()) {
            takeBack(assignment, plan);
            return Optional.of(steps.failed(
                    assignment,
                    STEP,
                    node,
                    "The node was asked to leave and refused: %s".formatted(LeaveSteps.sentence(refusal.get())),
                    SKIPPING));
        }
        if (record.leave() != Leave.ACCEPTED) {
            records.change(assignment.rootId(), before -> before.withLeave(Leave.ACCEPTED));
        }
        return Optional.empty();
    }

    /** Another engine may have taken over a cancelled step and sent the request. The record must then stay as it is. */
    private static boolean isOurs(CommandResult.NotStarted notStarted) {
        return notStarted.reason() != CommandResult.Reason.CANCELLED;
    }

    /** Picks two survivors to read the recovery counters. Each counts for the whole cluster; the second is a spare. */
    private static List<String> counting(LeavePlan plan) {
        return plan.survivors().stream().limit(2).toList();
    }

    private Optional<Outcome> neverSent(
            Assignment assignment, LeavePlan plan, Target node, String why, boolean mayPass) {
        takeBack(assignment, plan);
        return Optional.of(
                mayPass
                        ? heldUp(assignment, plan, node, List.of("the node could not be asked to leave: " + why))
                        : steps.failed(assignment, STEP, node, LeaveSteps.sentence(why), SKIPPING));
    }

    private void takeBack(Assignment assignment, LeavePlan plan) {
        records.change(assignment.rootId(), before -> before.withLeave(Leave.NOT_ASKED));
        transcript.returns(assignment.rootId());
        transcript.note(assignment.rootId(), "%s has not taken the request to leave".formatted(plan.node()));
    }

    private Outcome waits(Assignment assignment, LeavePlan plan, Target node, Reading<Openness> openness) {
        Reading<Member> member = members.one(node, assignment.runner());
        Map<String, Reading<Member>> survivors = members.these(plan.cluster(), plan.survivors(), assignment.runner());
        if (LeaveSteps.isOffTheNetwork(member)
                && LeaveProof.of(plan, member, survivors) instanceof LeaveProof.Verdict.LeftUncleanly) {
            transcript.note(
                    assignment.rootId(),
                    "%s cannot be reached, and the members that stay say that it is gone".formatted(plan.node()));
            return Outcome.done(Map.of("leftCleanly", false));
        }
        steps.waitsFor(assignment, plan, List.of(LeaveProof.waitsFor(plan, member, openness, survivors)));
        return steps.again(assignment);
    }
}
