package io.quiesce.stacks.openvstorage.steps.vms;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_NOT_STARTED;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.RestartScope;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.PresenceProbe;
import org.springframework.stereotype.Component;

@Described(
        name = "Start virtual machines",
        text = "Starts each virtual machine of the approved plan that does not run; those that run, and "
                + "all others, are left alone.",
        changes = NodeScope.GUEST_HOSTS,
        plan = true,
        needs = "lookAtServices",
        owes = "waitForVirtualMachines")
@Component
record StartVirtualMachines(
        PresenceProbe presenceProbe,
        ShutdownRecords records,
        ChangesInEffect changes,
        HeldJobs held,
        RestartScope scope)
        implements Step {

    @Override
    public Outcome run(Run run) {
        GuestsToRestart machines = GuestsToRestart.of(run, records, scope);
        if (machines.isEmpty()) {
            return Outcome.done();
        }
        VirtualMachines libvirt = new VirtualMachines(held.runner(run));
        VPoolGuard vpools = new VPoolGuard(run);
        GuestsToRestart.Attempt attempt =
                machines.start(libvirt, run, nodes -> presenceProbe.ask(nodes, run.runner()), vpools::holdBack);
        if (attempt.problems().isEmpty()) {
            return Outcome.done();
        }
        Failure failure = Failures.onNodes(GUESTS_NOT_STARTED, name(), attempt.problems(), GuestsToRestart.SKIPPING);
        if (attempt.hasCopy() || vpools.hasFoundFault()) {
            // close the open changes of the started guests now, because the run may be abandoned before the next step
            ChangesInEffect.closeStartedGuests(run, machines.listings(libvirt, run));
            return Outcome.failed(failure);
        }
        vpools.forgetPassedTests();
        return Outcome.transientFailure(failure);
    }
}
