package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import java.util.List;
import org.springframework.stereotype.Component;

@Described(
        name = "Delete snapshots",
        text = "Deletes every snapshot that this run made and checks that it is gone.",
        changes = NodeScope.CLUSTER,
        plan = true,
        skipMeans = Absence.SKIPPED_AT_SNAPSHOT_DELETION)
@Component
record DeleteSnapshots(FlushRequests requests, FlushConsents consents) implements Step {

    @Override
    public Outcome run(Run run) {
        if (consents.isCutShortBeyondConsent(run)) {
            // fail here, where a retry repeats the flush; the power-off would refuse too, but cannot return to it
            return Outcome.failed(FlushSentences.beyondConsent(name()));
        }
        return requests.end(run).unlessSilent(name(), ended -> {
            List<Volume> left = ended.unfinished();
            if (!left.isEmpty()) {
                // another try may delete them
                return Outcome.transientFailure(FlushSentences.undeleted(name(), ended, left));
            }
            // a node can be silent here only if people left it out
            FlushSentences.snapshotsOnSilentNodes(ended.sample(), LeftoverNames.snapshot(run.id()))
                    .forEach(run::note);
            ShutdownMemo.change(run, record -> record.withFlushed(false));
            return Outcome.done();
        });
    }
}
