package io.quiesce.openvstorage.steps;

import io.quiesce.openvstorage.Volume;
import io.quiesce.openvstorage.Volumes;
import io.quiesce.transcript.RecordedDecision;
import io.quiesce.transcript.Transcript;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Templates get no snapshot. A volume that cannot be flushed, such as a halted one, does not count as "not flushed
 * yet". The step fails instead, and a person decides.
 */
@Described(
        name = "Begin flush",
        version = 2,
        text = "The step makes one snapshot of each volume of the approved plan, on the node that owns "
                + "the volume. When a snapshot is in the backend, all data written before it is there too.",
        destructive = true,
        plan = true,
        owes = "deleteSnapshots")
@Component
final class BeginFlush implements Step {

    private final FlushPhase phase;
    private final ShutdownRecords records;
    private final Transcript transcript;

    BeginFlush(FlushPhase phase, ShutdownRecords records, Transcript transcript) {
        this.phase = phase;
        this.records = records;
        this.transcript = transcript;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String rootId = assignment.rootId();
        if (isRetry(records.of(rootId), transcript.lastDecisions(rootId, 1))) {
            Outcome removed = phase.run(assignment, name(), Volumes::end, ended -> Outcome.done());
            if (!(removed instanceof Outcome.Done)) {
                return removed;
            }
        }
        records.change(rootId, record -> record.withFlushed(true));
        return phase.run(assignment, name(), Volumes::begin, begun -> {
            List<Volume> stuck = begun.sample().stuck(begun.leftOut());
            if (stuck.isEmpty()) {
                return Outcome.done();
            }
            return Outcome.failed(phase.remember(assignment, FlushSentences.stuck(name(), begun, stuck)));
        });
    }

    /** Whether a person chose to retry the flush. The old snapshots lack the data written since the first attempt. */
    static boolean isRetry(ShutdownRecord record, List<RecordedDecision> last) {
        return record.flushed()
                && last.stream().anyMatch(decision -> decision.choice().equals("retry"));
    }
}
