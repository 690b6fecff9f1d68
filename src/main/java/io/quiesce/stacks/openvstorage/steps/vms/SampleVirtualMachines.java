package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.SurveyedShutdown;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.List;
import org.springframework.stereotype.Component;

@Described(
        name = "Count running virtual machines",
        text = "Counts the virtual machines that still run on the nodes of the approved plan.",
        parts = Drains.class,
        plan = true,
        doneWhen = "drained",
        needs = "askVirtualMachinesToStop")
@Component
final class SampleVirtualMachines implements Step {

    private static final String UNIT = "virtual machines";

    private final GuestsOfPlan guests;
    private final Drains drains;

    SampleVirtualMachines(GuestsOfPlan guests, Drains drains) {
        this.guests = guests;
        this.drains = drains;
    }

    @Override
    public Outcome run(StepContext context) {
        ShutdownPlan plan = context.approvedPlan(SurveyedShutdown.class).plan();
        RunningGuests machines = guests.read(plan, context);
        guests.noteStopped(context, plan, machines);
        List<DrainRow> rows = machines.rows(plan);
        if (!machines.notRead().isEmpty()) {
            // lets the run page keep showing the progress of the other nodes
            drains.keep(context, GuestsOfPlan.DRAIN, UNIT, rows);
            return Outcome.disturbed(machines.failure(
                    name(), "The run goes on without knowing whether virtual machines still run on these nodes."));
        }
        return drains.sampled(context, GuestsOfPlan.DRAIN, UNIT, rows);
    }
}
