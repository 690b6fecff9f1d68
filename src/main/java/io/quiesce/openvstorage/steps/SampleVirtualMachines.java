package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Drains;
import io.quiesce.steps.Failures;
import io.quiesce.steps.Skipped;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.List;
import org.springframework.stereotype.Component;

@Described(
        name = "Sample virtual machines",
        text = "Counts the virtual machines that still run on the nodes of the approved plan.",
        parts = Drains.class,
        plan = true,
        doneWhen = "drained",
        needs = "askVirtualMachinesToStop")
@Component
final class SampleVirtualMachines implements Step {

    static final String DRAIN = "virtual-machines";

    private static final String UNIT = "virtual machines";

    private final ApprovedPlan plans;
    private final Drains drains;
    private final Skipped skipped;
    private final FanOut fanOut;

    SampleVirtualMachines(ApprovedPlan plans, Drains drains, Skipped skipped, FanOut fanOut) {
        this.plans = plans;
        this.drains = drains;
        this.skipped = skipped;
        this.fanOut = fanOut;
    }

    @Override
    public Outcome run(Assignment assignment) {
        ShutdownPlan plan = plans.of(assignment.rootId(), SurveyedPlan.class).plan();
        Machines machines = Machines.read(plan, skipped.of(assignment.rootId())::contains, assignment.runner(), fanOut);
        List<Drains.Row> rows = machines.rows(plan);
        if (!machines.notRead().isEmpty()) {
            // lets the run page keep showing the progress of the other nodes
            drains.keep(assignment, DRAIN, UNIT, rows);
            return Outcome.disturbed(Failures.onNodes(
                            "Sample virtual machines",
                            machines.notRead(),
                            "The run goes on without knowing whether virtual machines still run on these nodes.")
                    .withSilent(machines.silent()));
        }
        return drains.sampled(assignment, DRAIN, UNIT, rows);
    }
}
