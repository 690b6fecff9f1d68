package io.quiesce.vxvm.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.hosts.Applications;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.vxvm.LeavePlan;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Skips applications that are not running. */
@Described(
        name = "Halt other applications",
        version = 2,
        text = "The step halts the applications of the approved plan that VCS does not manage. It halts "
                + "them one by one, in the order of the inventory. It uses the commands that the inventory "
                + "gives. It waits until it sees that each application is halted.",
        destructive = true,
        plan = true)
@Component
final class HaltOtherApplications implements Step {

    private static final String STEP = "Halt other applications";
    private static final String SKIPPING = "What still runs on the node holds its shared volumes; the drain shows it.";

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
        LeavePlan plan = plans.of(assignment.rootId(), SurveyedLeave.class).plan();
        Cluster cluster = inventory.require(plan.cluster());
        Target node = new Target(plan.cluster(), plan.node());
        Applications applications = new Applications(assignment.runner());
        for (Application application : cluster.applications()) {
            if (plan.applications().contains(application.name())) {
                Reading<Boolean> runs = applications.runs(node, application);
                if (runs instanceof Reading.NotRead<Boolean> silent) {
                    return steps.silent(assignment, STEP, node, silent, SKIPPING);
                }
                if (runs.asOptional().orElse(false)) {
                    return halt(assignment, node, applications, application);
                }
            }
        }
        return Outcome.done();
    }

    private Outcome halt(Assignment assignment, Target node, Applications applications, Application application) {
        records.change(assignment.rootId(), record -> record.withApplication(application.name()));
        Optional<String> refusal = LeaveSteps.refusal(applications.halt(node, application));
        return refusal.isPresent()
                ? steps.failed(
                        assignment,
                        STEP,
                        node,
                        "%s could not be halted: %s".formatted(application.name(), LeaveSteps.sentence(refusal.get())),
                        SKIPPING)
                : steps.againOrFailed(assignment, STEP, node, "%s still runs.".formatted(application.name()), SKIPPING);
    }
}
