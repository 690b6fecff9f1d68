package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import org.springframework.stereotype.Component;

@Described(
        name = "Ask virtual machines to stop",
        text = "Asks each guest that runs on the nodes of the approved plan to shut down, as if its "
                + "power button were pressed. It only asks: the polling afterwards shows whether they "
                + "do.",
        changes = NodeScope.GUEST_HOSTS,
        plan = true,
        needs = "recordRunningVirtualMachines",
        undoes = "sampleFlush",
        skipMeans = Absence.SKIPPED_AT_GUEST_STOP)
@Component
record AskVirtualMachinesToStop(GuestsOfPlan guests) implements Step {

    @Override
    public Outcome run(Run run) {
        return guests.stop(
                run,
                GuestsOfPlan.read(run),
                VirtualMachines::askToStop,
                name(),
                "The virtual machines of these nodes are not asked again, and may still run.");
    }
}
