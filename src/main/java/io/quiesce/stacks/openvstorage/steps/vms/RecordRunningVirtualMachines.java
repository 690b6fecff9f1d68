package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.steps.support.Absence;
import io.quiesce.steps.support.Participants;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Record running virtual machines",
        version = 2,
        text = "Records which virtual machines run on the nodes of the approved plan. It does so before the run asks"
                + " the first one to stop. The restart uses this record to start them again.",
        plan = true)
@Component
final class RecordRunningVirtualMachines implements Step {

    private final GuestsOfPlan guests;
    private final ShutdownRecords records;
    private final Participants participants;

    RecordRunningVirtualMachines(GuestsOfPlan guests, ShutdownRecords records, Participants participants) {
        this.guests = guests;
        this.records = records;
        this.participants = participants;
    }

    @Override
    public Outcome run(StepContext context) {
        RunningGuests machines = guests.read(context);
        if (!machines.notRead().isEmpty()) {
            return Outcome.transientFailure(machines.failure(
                    name(),
                    "The virtual machines of these nodes are not stopped now, and the restart may not start them."));
        }
        // the guests of a node that has crashed since the plan must be started again too
        Set<String> lost = participants.forRun(context.runId()).absentFor(Absence.LOST);
        List<MachineToStop> crashed = context.approvedPlan(ShutdownPreflightResult.class).plan().machines().stream()
                .filter(guest -> lost.contains(guest.node()))
                .toList();
        records.change(
                context.runId(),
                record -> record.withMachines(machines.asPlanned()).withMachinesUnlessMoved(crashed));
        return Outcome.done();
    }
}
