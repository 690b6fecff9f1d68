package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.ObjectLists;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * One command both counts the volumes and creates missing snapshots, which is safe to repeat. The diagram therefore
 * needs no extra loop for volumes that wait for an earlier snapshot.
 *
 * <p>A silent node causes a temporary failure. The sample is still stored, because the other nodes keep flushing.
 */
@Described(
        name = "Continue flush",
        text = "Counts the volumes whose snapshot is not in the backend yet. A volume whose earlier "
                + "snapshot was still uploading gets its own as soon as that one has arrived.",
        parts = Drains.class,
        changes = NodeScope.CLUSTER,
        plan = true,
        needs = "beginFlush",
        doneWhen = "drained",
        polls = true,
        skipMeans = Absence.SKIPPED_AT_FLUSH)
@Component
public final class SampleFlush implements Step {

    public static final String DRAIN = "flush";

    private final FlushRequests requests;
    private final Drains drains;
    private final ObjectLists lists;

    SampleFlush(FlushRequests requests, Drains drains, ObjectLists lists) {
        this.requests = requests;
        this.drains = drains;
        this.lists = lists;
    }

    @Override
    public Outcome run(Run run) {
        FlushAnswers answers = requests.flush(run, Volumes::snapshotAndPoll);
        Set<String> excused = requests.findExcused(run, answers);
        List<DrainRow> rows = UploadProgress.addTo(
                PlannedFlush.rows(answers.plan(), answers.sample(), excused),
                previousRows(run),
                answers.plan().disks(),
                run.now());
        Optional<Failure> silence = answers.findSilenceFailure(name());
        if (silence.isEmpty()) {
            return drains.recordSample(
                    run, DRAIN, "volumes", rows, answers.plan().owners().size(), answers.isWaitingUseless(excused));
        }
        // lets the run page keep showing the progress of the other nodes
        Drains.saveSample(run, DRAIN, "volumes", rows);
        String others = FlushSentences.progressOfOthers(answers.sample(), excused);
        return Outcome.transientFailure(silence.get().withSentence(others));
    }

    private List<DrainRow> previousRows(Run run) {
        return lists.findLatest(run.id(), DRAIN).stream()
                .flatMap(list -> list.objects().stream())
                .map(object -> Json.read("a row of the flush", object.row(), DrainRow.class))
                .toList();
    }
}
