package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

@Described(
        name = "Record running virtual machines",
        version = 2,
        text = "Records which virtual machines run on the nodes of the approved plan. It does so before the run asks"
                + " the first one to stop. The restart uses this record to start them again.",
        plan = true,
        skipMeans = Absence.SKIPPED_AT_GUEST_STOP)
@Component
final class RecordRunningVirtualMachines implements Step {

    @Override
    public Outcome run(Run run) {
        RunningGuests machines = GuestsOfPlan.read(run);
        if (!machines.notRead().isEmpty()) {
            return Outcome.transientFailure(machines.failure(
                    name(),
                    "The virtual machines of these nodes are not stopped now, and the restart may not start them."));
        }
        // the guests of a node that has crashed since the plan must be started again too
        Set<String> lost = run.participants().absentFor(Absence.LOST);
        List<MachineToStop> crashed = run.approvedPlan(ShutdownPreflightResult.class).plan().machines().stream()
                .filter(guest -> lost.contains(guest.node()))
                .toList();
        ShutdownMemo.change(
                run, record -> record.withMachines(machines.asPlanned()).withMachinesUnlessMoved(crashed));
        return Outcome.done();
    }
}
