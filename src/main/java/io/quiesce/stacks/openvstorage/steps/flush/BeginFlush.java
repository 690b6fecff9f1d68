package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.Decision;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Starts the flush by making a snapshot of each volume. Templates get no snapshot. A volume that cannot be flushed,
 * such as a halted one, does not count as "not flushed yet". The step fails instead, and a person decides.
 */
@Described(
        name = "Begin flush",
        version = 2,
        text = "The step makes one snapshot of each volume of the approved plan, on the node that owns "
                + "the volume. When a snapshot is in the backend, all data written before it is there too.",
        changes = NodeScope.CLUSTER,
        plan = true,
        owes = "deleteSnapshots",
        skipMeans = Absence.SKIPPED_AT_FLUSH)
@Component
record BeginFlush(FlushRequests requests) implements Step {

    @Override
    public Outcome run(Run run) {
        String lastAnswer = run.decisions()
                .findLatestAbout(FlushRequests.STEPS)
                .map(Decision::choice)
                .orElse("");
        if (FlushValidity.hasOutdatedSnapshots(ShutdownMemo.read(run), lastAnswer)) {
            Outcome removed = requests.end(run).unlessSilent(name(), ended -> Outcome.done());
            if (!(removed instanceof Outcome.Done)) {
                return removed;
            }
        }
        ShutdownMemo.change(run, record -> record.withFlushed(true));
        return requests.flush(run, Volumes::createSnapshots).unlessSilent(name(), begun -> {
            // a guest that runs now writes after the snapshot; record that here, because the guest may be off again by
            // the time the power-off checks
            if (!RunningGuests.read(begun.plan(), begun.leftOut()::contains, run)
                    .running()
                    .isEmpty()) {
                ShutdownMemo.requireSecondFlush(run, List.of());
            }
            List<Volume> stuck = begun.sample().stuck(begun.leftOut());
            if (stuck.isEmpty()) {
                return Outcome.done();
            }
            return Outcome.failed(FlushSentences.stuck(name(), begun, stuck));
        });
    }
}
