package io.quiesce.stacks.openvstorage.steps.vms;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_NOT_RUNNING;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.RestartScope;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.support.Failures;
import java.time.Duration;
import java.util.Map;
import org.springframework.stereotype.Component;

/** A short wait is enough: a guest that cannot reach its disk, or whose process dies, fails in its first seconds. */
@Described(
        name = "Wait for virtual machines",
        text = "Checks some seconds later whether each virtual machine of the approved plan still " + "runs.",
        needs = "startVirtualMachines")
@Component
record WaitForVirtualMachines(ShutdownRecords records, RestartScope scope) implements Step {

    private static final Duration FIRST_SECONDS = Duration.ofSeconds(5);

    @Override
    public Outcome run(Run run) {
        GuestsToRestart machines = GuestsToRestart.of(run, records, scope);
        if (machines.isEmpty()) {
            return allRun(run);
        }
        if (run.round() == 0) {
            return Outcome.again(FIRST_SECONDS);
        }
        Map<Target, Reading<MachineListing>> listings = machines.listings(new VirtualMachines(run.runner()), run);
        ChangesInEffect.closeStartedGuests(run, listings);
        Map<Target, String> problems = machines.notRunning(listings, run);
        return problems.isEmpty()
                ? allRun(run)
                : Outcome.transientFailure(
                        Failures.onNodes(GUESTS_NOT_RUNNING, name(), problems, GuestsToRestart.SKIPPING));
    }

    /** Ends the wait, and deletes the run's shutdown record unless the run has left snapshots or stopped nodes. */
    private Outcome allRun(Run run) {
        ShutdownMemo.deleteIfRestored(run);
        return Outcome.done();
    }
}
