package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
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
        owes = "deleteSnapshots")
@Component
final class BeginFlush implements Step {

    private final FlushRequests requests;
    private final ShutdownRecords records;
    private final Decisions decisions;

    BeginFlush(FlushRequests requests, ShutdownRecords records, Decisions decisions) {
        this.requests = requests;
        this.records = records;
        this.decisions = decisions;
    }

    @Override
    public Outcome run(StepContext context) {
        String runId = context.runId();
        String lastAnswer = decisions
                .findLatestAbout(runId, FlushRequests.STEPS)
                .map(Decision::choice)
                .orElse("");
        if (FlushValidity.hasOutdatedSnapshots(records.findByRun(runId), lastAnswer)) {
            Outcome removed = requests.end(context).unlessSilent(name(), ended -> Outcome.done());
            if (!(removed instanceof Outcome.Done)) {
                return removed;
            }
        }
        records.change(runId, record -> record.withFlushed(true));
        return requests.flush(context, Volumes::createSnapshots).unlessSilent(name(), begun -> {
            // a guest that runs now writes after the snapshot; record that here, because the guest may be off again by
            // the time the power-off checks
            if (!RunningGuests.read(begun.plan(), begun.leftOut()::contains, context)
                    .running()
                    .isEmpty()) {
                records.requireSecondFlush(runId, List.of());
            }
            List<Volume> stuck = begun.sample().stuck(begun.leftOut());
            if (stuck.isEmpty()) {
                return Outcome.done();
            }
            return Outcome.failed(FlushSentences.stuck(name(), begun, stuck));
        });
    }
}
