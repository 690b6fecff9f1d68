package io.quiesce.openvstorage.steps;

import io.quiesce.openvstorage.VirtualMachines;
import io.quiesce.steps.ConfirmedForce;
import io.quiesce.transcript.Decisions;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Destroy virtual machines",
        version = 2,
        text = "Cuts the power of the virtual machines that still run on the nodes of the approved plan; "
                + "their disks stay. Refuses unless the last two decisions of the run are the choice "
                + "destroy and its confirmation by another person. Spares a machine that is "
                + "missing from a complete list on the confirmation form.",
        destructive = true,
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
    public Outcome run(Assignment assignment) {
        Set<String> confirmed = ConfirmedForce.objects(decisions, assignment, "destroy");
        RunningGuests agreed = guests.read(assignment).only(confirmed);
        return guests.stop(
                assignment,
                agreed,
                VirtualMachines::destroy,
                name(),
                "The virtual machines of these nodes are not destroyed.");
    }
}
