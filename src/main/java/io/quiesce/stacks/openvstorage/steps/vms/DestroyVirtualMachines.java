package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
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
        force = "destroy",
        skipMeans = Absence.SKIPPED_AT_GUEST_STOP)
@Component
record DestroyVirtualMachines(GuestsOfPlan guests) implements Step {

    @Override
    public Outcome run(Run run) {
        Set<String> confirmed = ConfirmedForce.objects(run, "destroy");
        RunningGuests agreed = GuestsOfPlan.read(run).only(confirmed);
        return guests.stop(
                run,
                agreed,
                VirtualMachines::destroy,
                name(),
                "The virtual machines of these nodes are not destroyed.");
    }
}
