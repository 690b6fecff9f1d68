package io.quiesce.stacks.openvstorage.steps.vms;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_NOT_STARTED;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.PresenceProbe;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Start virtual machines",
        text = "Starts each virtual machine of the approved plan that does not run; those that run, and "
                + "all others, are left alone.",
        destructive = true,
        plan = true,
        needs = "lookAtServices",
        owes = "waitForVirtualMachines")
@Component
final class StartVirtualMachines implements Step {

    private final PresenceProbe presenceProbe;
    private final ShutdownRecords records;

    StartVirtualMachines(PresenceProbe presenceProbe, ShutdownRecords records) {
        this.presenceProbe = presenceProbe;
        this.records = records;
    }

    @Override
    public Outcome run(StepContext context) {
        GuestsToRestart machines = GuestsToRestart.of(context, records);
        if (machines.isEmpty()) {
            return Outcome.done();
        }
        Map<Target, String> problems = machines.start(
                new VirtualMachines(context.runner()),
                context.fanOut(),
                nodes -> presenceProbe.ask(nodes, context.runner()));
        return problems.isEmpty()
                ? Outcome.done()
                : Outcome.disturbed(Failures.onNodes(GUESTS_NOT_STARTED, name(), problems, GuestsToRestart.SKIPPING));
    }
}
