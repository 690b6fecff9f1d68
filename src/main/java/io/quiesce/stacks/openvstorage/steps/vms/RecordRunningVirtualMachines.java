package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import org.springframework.stereotype.Component;

@Described(
        name = "Record running virtual machines",
        version = 2,
        text = "The step writes down which virtual machines run on the nodes of the approved plan. It "
                + "does so before the run asks the first one to stop. The restart uses this record to start "
                + "them again.",
        plan = true)
@Component
final class RecordRunningVirtualMachines implements Step {

    private final GuestsOfPlan guests;
    private final ShutdownRecords records;

    RecordRunningVirtualMachines(GuestsOfPlan guests, ShutdownRecords records) {
        this.guests = guests;
        this.records = records;
    }

    @Override
    public Outcome run(StepContext context) {
        RunningGuests machines = guests.read(context);
        if (!machines.notRead().isEmpty()) {
            return Outcome.disturbed(machines.failure(
                    name(),
                    "The virtual machines of these nodes are not stopped now, and the restart may not start them."));
        }
        records.change(context.runId(), record -> record.withMachines(machines.asPlanned()));
        return Outcome.done();
    }
}
