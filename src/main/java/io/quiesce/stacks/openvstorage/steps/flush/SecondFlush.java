package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOTS_LEFT;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.shutdown.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.FlushRequests.FlushAnswers;
import io.quiesce.stacks.openvstorage.steps.flush.FlushRequests.FlushRequest;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.support.Failures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Flushes once more, within the rounds of a step that is about to take nodes down. */
@Component
public final class SecondFlush {

    private final ShutdownRecords records;

    SecondFlush(ShutdownRecords records) {
        this.records = records;
    }

    /**
     * Makes or polls the snapshots, and deletes them once all have arrived.
     *
     * @param excused the nodes, vPools and volumes (as {@code vpool/id}) that need no flush
     * @return why the flush is not over; empty if it is
     */
    public Optional<Failure> advance(StepContext context, String step, ShutdownPlan plan, Set<String> excused) {
        records.change(context.runId(), record -> record.withFlushed(true));
        return unfinished(
                        step,
                        plan,
                        excused,
                        ask(context, plan, excused, Volumes::snapshotAndPoll),
                        FLUSH_UNFINISHED,
                        "Writes since the first flush are not in the backend yet: %s.")
                .or(() -> deleteSnapshots(context, step, plan, excused));
    }

    /** Returns why snapshots may be left; empty if none is. */
    public Optional<Failure> deleteSnapshots(StepContext context, String step, ShutdownPlan plan, Set<String> excused) {
        if (!records.of(context.runId()).flushed()) {
            return Optional.empty();
        }
        Optional<Failure> left = unfinished(
                step,
                plan,
                excused,
                ask(context, plan, excused, Volumes::end),
                SNAPSHOTS_LEFT,
                "The snapshot of this run could not be deleted: %s.");
        if (left.isEmpty()) {
            records.change(context.runId(), record -> record.withFlushed(false));
        }
        return left;
    }

    private static Optional<Failure> unfinished(
            String step,
            ShutdownPlan plan,
            Set<String> excused,
            Map<Target, Reading<VolumeReport>> reports,
            FailureReason reason,
            String text) {
        Map<Target, String> unreadable = NodeReadings.unreadable(reports);
        if (!unreadable.isEmpty()) {
            return Optional.of(Failures.onNodes(
                    OpenVStorageFailureReason.OUTPUT_UNREADABLE, step, unreadable, "These nodes stay on."));
        }
        FlushAnswers answers = new FlushAnswers(plan, Flush.sample(reports), excused, Set.of());
        List<Volume> left = answers.sample().unflushedVolumes(answers.leftOut()).stream()
                // a volume that none of these nodes owns does not go down with them
                .filter(volume -> volume.state().local() || isPlannedOnAskedNode(volume, answers))
                .filter(volume -> !answers.leftOut().contains(volume.vpool()))
                .toList();
        return answers.silence(step)
                .or(() -> left.isEmpty()
                        ? Optional.empty()
                        : Optional.of(Failure.of(reason, step, text.formatted(FlushSentences.listing(answers, left)))));
    }

    /** An owner that hangs reports its own volume as if it were somebody else's. */
    private static boolean isPlannedOnAskedNode(Volume volume, FlushAnswers answers) {
        return volume.state() != VolumeState.UNOWNED
                && answers.plan().pools().stream()
                        .anyMatch(pool -> !answers.leftOut().contains(pool.node())
                                && pool.vpool().equals(volume.vpool())
                                && pool.volumes().contains(volume.id()));
    }

    private static Map<Target, Reading<VolumeReport>> ask(
            StepContext context, ShutdownPlan plan, Set<String> excused, FlushRequest request) {
        Volumes volumes = new Volumes(context.runner());
        String snapshot = LeftoverNames.snapshot(context.runId());
        Map<Target, List<VPoolAccess>> pools = PlannedFlush.pools(plan);
        pools.keySet().removeIf(node -> excused.contains(node.node()));
        return pools.isEmpty()
                ? Map.of()
                : context.fanOut()
                        .over(
                                pools.keySet(),
                                node -> Reading.readable(() -> request.ask(
                                        volumes.expecting(PlannedFlush.expectedOn(plan, node)),
                                        node,
                                        pools.getOrDefault(node, List.of()),
                                        snapshot)));
    }
}
