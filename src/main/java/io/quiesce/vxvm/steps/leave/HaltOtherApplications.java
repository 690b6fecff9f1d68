package io.quiesce.vxvm.steps.leave;

import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.steps.applications.ApplicationChange.Verb;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.steps.state.LeaveRecords;
import io.quiesce.vxvm.steps.state.LeaveSteps;
import io.quiesce.vxvm.steps.state.NodeRound;
import io.quiesce.vxvm.steps.state.SurveyedLeave;
import io.quiesce.vxvm.steps.state.VxvmStepSentences;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Skips applications that are not running. */
@Described(
        name = "Halt applications outside VCS",
        version = 2,
        text = "The step halts the applications of the approved plan that VCS does not manage. It halts "
                + "them one by one, in the order of the inventory. It uses the commands that the inventory "
                + "gives. It waits until it sees that each application is halted.",
        destructive = true,
        plan = true)
@Component
final class HaltOtherApplications implements Step {

    private final ApprovedPlan plans;
    private final Inventory inventory;
    private final LeaveRecords records;
    private final LeaveSteps steps;

    HaltOtherApplications(ApprovedPlan plans, Inventory inventory, LeaveRecords records, LeaveSteps steps) {
        this.plans = plans;
        this.inventory = inventory;
        this.records = records;
        this.steps = steps;
    }

    @Override
    public Outcome run(Assignment assignment) {
        LeavePlan plan = plans.of(assignment.runId(), SurveyedLeave.class).plan();
        Cluster cluster = inventory.require(plan.cluster());
        NodeRound round = steps.round(this, assignment, plan.target()).skippedBy(VxvmStepSentences.IF_HALT_IS_SKIPPED);
        for (Application application : cluster.applications()) {
            if (plan.applications().contains(application.name())) {
                Optional<Outcome> unfinished = round.change(
                        Verb.HALT,
                        application,
                        () -> records.change(round.runId(), record -> record.withApplication(application.name())));
                if (unfinished.isPresent()) {
                    return unfinished.get();
                }
            }
        }
        return Outcome.done();
    }
}
