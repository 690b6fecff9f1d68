package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.drain.ConfirmedForce;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Destroy virtual machines",
        version = 3,
        text = "Cuts the power of the virtual machines that were listed when one person chose "
                + "destroy and another confirmed it; their disks stay. Refuses without that "
                + "confirmation. A virtual machine that was not on the list keeps running.",
        changes = NodeScope.GUEST_HOSTS,
        plan = true,
        force = "destroy")
@Component
final class DestroyVirtualMachines implements Step {

    private final Decisions decisions;
    private final GuestsOfPlan guests;

    DestroyVirtualMachines(Decisions decisions, GuestsOfPlan guests) {
        this.decisions = decisions;
        this.guests = guests;
    }

    @Override
    public Outcome run(StepContext context) {
        Set<String> confirmed = ConfirmedForce.objects(decisions, context, "destroy");
        RunningGuests agreed = guests.read(context).only(confirmed);
        return guests.stop(
                context,
                agreed,
                VirtualMachines::destroy,
                name(),
                "The virtual machines of these nodes are not destroyed.");
    }
}
