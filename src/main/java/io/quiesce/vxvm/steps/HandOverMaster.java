package io.quiesce.vxvm.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.Asked;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.vxvm.Clustering;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.vxvm.Member;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Hand over master role",
        version = 2,
        text = "If the node is the master of CVM, the step has it hand this role to another member. The "
                + "approved plan names that member. The step does this only while nothing else goes on in "
                + "the cluster. It waits until both nodes agree.",
        destructive = true,
        plan = true)
@Component
final class HandOverMaster implements Step {

    private static final String STEP = "Hand over master role";
    private static final String SKIPPING = "The node leaves as master, and the members that stay elect a new one.";

    private final ApprovedPlan plans;
    private final ClusterMembers members;
    private final LeaveSteps steps;

    HandOverMaster(ApprovedPlan plans, ClusterMembers members, LeaveSteps steps) {
        this.plans = plans;
        this.members = members;
        this.steps = steps;
    }

    @Override
    public Outcome run(Assignment assignment) {
        SurveyedLeave approved = plans.of(assignment.rootId(), SurveyedLeave.class);
        LeavePlan plan = approved.plan();
        Target node = new Target(plan.cluster(), plan.node());
        Reading<Member> own = members.one(node, assignment.runner());
        if (own instanceof Reading.NotRead<Member> silent) {
            return steps.silent(assignment, STEP, node, silent, SKIPPING);
        }
        Optional<Member> next = Optional.empty();
        if (!plan.newMaster().isEmpty()) {
            Target there = new Target(plan.cluster(), plan.newMaster());
            Reading<Member> other = members.one(there, assignment.runner());
            if (other instanceof Reading.NotRead<Member> silent) {
                return steps.silent(assignment, STEP, there, silent, SKIPPING);
            }
            next = other.asOptional();
        }
        return act(
                assignment,
                plan,
                node,
                Handover.asApproved(approved, own.asOptional().orElseThrow(), next));
    }

    private Outcome act(Assignment assignment, LeavePlan plan, Target node, Handover handover) {
        if (handover instanceof Handover.Wait wait) {
            return steps.againOrFailed(assignment, STEP, new Target(plan.cluster(), wait.node()), wait.why(), SKIPPING);
        }
        if (handover instanceof Handover.Nobody) {
            return steps.failed(
                    assignment,
                    STEP,
                    node,
                    "The node has become the master since the plan was made, and the plan names nobody to hand the role to.",
                    SKIPPING);
        }
        return handover instanceof Handover.Ask ask ? ask(assignment, plan, node, ask.host()) : Outcome.done();
    }

    private Outcome ask(Assignment assignment, LeavePlan plan, Target node, String host) {
        Reading<Asked> asked = new Clustering(assignment.runner()).handMasterTo(node, host);
        return LeaveSteps.refusal(asked)
                .map(refusal -> steps.failed(
                        assignment,
                        STEP,
                        node,
                        "The master role was not handed to %s: %s"
                                .formatted(plan.newMaster(), LeaveSteps.sentence(refusal)),
                        SKIPPING))
                .orElseGet(
                        () -> steps.againOrFailed(assignment, STEP, node, "The node is still the master.", SKIPPING));
    }
}
