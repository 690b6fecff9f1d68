package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.openvstorage.VirtualMachines;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Skipped;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import org.springframework.stereotype.Component;

@Described(
        name = "Ask virtual machines to stop",
        text = "Asks each guest that runs on the nodes of the approved plan to shut down, as if its "
                + "power button were pressed. It only asks: whether the guests listen, samples tell.",
        destructive = true,
        plan = true,
        needs = "recordRunningVirtualMachines",
        undoes = "sampleFlush")
@Component
final class AskVirtualMachinesToStop implements Step {

    private final ApprovedPlan plans;
    private final Skipped skipped;
    private final FanOut fanOut;

    AskVirtualMachinesToStop(ApprovedPlan plans, Skipped skipped, FanOut fanOut) {
        this.plans = plans;
        this.skipped = skipped;
        this.fanOut = fanOut;
    }

    @Override
    public Outcome run(Assignment assignment) {
        VirtualMachines machines = new VirtualMachines(assignment.runner());
        return OnMachines.act(
                "Ask virtual machines to stop",
                "The virtual machines of these nodes are not asked to stop.",
                plans.of(assignment.rootId(), SurveyedPlan.class).plan(),
                skipped.of(assignment.rootId()),
                assignment,
                fanOut,
                machines::askToStop);
    }
}
