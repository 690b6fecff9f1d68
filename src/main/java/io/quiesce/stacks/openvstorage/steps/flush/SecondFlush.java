package io.quiesce.stacks.openvstorage.steps.flush;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOTS_LEFT;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.FlushRequests.FlushRequest;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Repeats the flush just before nodes go down. The step that takes them down calls it once in each poll. */
@Component
public final class SecondFlush {

    private final FlushResults results;

    SecondFlush(FlushResults results) {
        this.results = results;
    }

    /**
     * Makes or polls the snapshots, and deletes them once all have arrived.
     *
     * @param excused the nodes, vPools and volumes (as {@code vpool/id}) that need no flush
     * @return why the flush is not over; empty if it is
     */
    public Optional<Failure> advance(Run run, String step, ShutdownPlan plan, Set<String> excused) {
        ShutdownMemo.change(run, record -> record.withFlushed(true));
        Map<Target, Reading<VolumeReport>> reports = ask(run, plan, excused, Volumes::snapshotAndPoll);
        recordResult(run, plan, excused, Flush.sample(reports));
        return FlushAnswers.judgeSecondFlush(
                        step,
                        plan,
                        excused,
                        reports,
                        FLUSH_UNFINISHED,
                        "Writes since the first flush are not in the backend yet: %s.")
                .or(() -> deleteSnapshots(run, step, plan, excused));
    }

    private void recordResult(Run run, ShutdownPlan plan, Set<String> excused, VolumeSample sample) {
        Map<String, String> owners = plan.owners();
        owners.values().removeAll(excused);
        Set<String> elsewhere = sample.volumes().stream()
                .filter(volume -> !FlushAnswers.goesDown(volume, owners))
                .map(Volume::key)
                .collect(Collectors.toSet());
        FlushPoll poll = new FlushPoll(
                LeftoverNames.snapshot(run.id()),
                sample.without(elsewhere),
                plan.disks(),
                owners,
                FlushPoll.findUnlisted(owners, sample),
                any -> true);
        results.record(run, FlushKind.SECOND, poll);
    }

    /** Deletes the run's snapshots. Returns a failure if any may be left. */
    public Optional<Failure> deleteSnapshots(Run run, String step, ShutdownPlan plan, Set<String> excused) {
        if (!ShutdownMemo.read(run).flushed()) {
            return Optional.empty();
        }
        Optional<Failure> left = FlushAnswers.judgeSecondFlush(
                step,
                plan,
                excused,
                ask(run, plan, excused, Volumes::deleteSnapshots),
                SNAPSHOTS_LEFT,
                "The snapshot of this run could not be deleted: %s.");
        if (left.isEmpty()) {
            results.close(run, FlushKind.SECOND);
            ShutdownMemo.change(run, record -> record.withFlushed(false));
        }
        return left;
    }

    private Map<Target, Reading<VolumeReport>> ask(
            Run run, ShutdownPlan plan, Set<String> excused, FlushRequest request) {
        Volumes volumes = new Volumes(run.runner());
        String snapshot = LeftoverNames.snapshot(run.id());
        Map<Target, List<VPoolAccess>> pools = PlannedFlush.pools(plan);
        pools.keySet().removeIf(node -> excused.contains(node.node()));
        Map<Target, Reading<VolumeReport>> reports = run.nodes(pools.keySet())
                .ifAny()
                .read(node -> request.ask(
                        volumes.expecting(PlannedFlush.expectedOn(plan, node)),
                        node,
                        pools.getOrDefault(node, List.of()),
                        snapshot));
        ShutdownMemo.changeProgress(run, progress -> progress.updatedWith(plan, Flush.sample(reports), any -> true));
        return reports;
    }
}
