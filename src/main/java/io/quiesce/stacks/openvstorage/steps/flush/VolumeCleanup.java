package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.VPool;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbe;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.support.StackRemains;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Removes a run's snapshots and probe files from the volumes and vPools of its cluster. Safe to repeat. */
@Component
public final class VolumeCleanup {

    private final NewPlans plans;
    private final FlushAfterRestart flushAfterRestart;

    VolumeCleanup(NewPlans plans, FlushAfterRestart flushAfterRestart) {
        this.plans = plans;
        this.flushAfterRestart = flushAfterRestart;
    }

    public StackRemains remove(Run run) {
        List<String> done = new ArrayList<>();
        List<String> left = new ArrayList<>();
        removeSnapshots(run, done, left);
        removeSnapshotsOfRestart(run, left);
        removeProbeFiles(run, done, left);
        return new StackRemains(done, left);
    }

    private void removeSnapshots(Run run, List<String> done, List<String> left) {
        if (!ShutdownMemo.read(run).flushed()) {
            return;
        }
        Optional<ShutdownPlan> plan =
                plans.findLatest(run.id(), ShutdownPreflightResult.class).map(ShutdownPreflightResult::plan);
        if (plan.isEmpty()) {
            return;
        }
        String snapshot = LeftoverNames.snapshot(run.id());
        Volumes volumes = new Volumes(run.runner());
        VolumeSample ended = PlannedFlush.askNodes(
                plan.get(), run, (target, pools) -> volumes.deleteSnapshots(target, pools, snapshot));

        List<String> doubts = new ArrayList<>(FlushSentences.snapshotsOnSilentNodes(ended, snapshot));
        // the volumes of a node that was off all along have no snapshot of this run
        Set<String> untouched = new HashSet<>(ended.withoutOwner());
        untouched.removeAll(
                ShutdownMemo.read(run).progress().lastOwners(plan.get()).keySet());
        untouched.addAll(plan.get().leftOut());
        for (Volume volume : ended.unflushedVolumes(untouched)) {
            doubts.add(volume.key() + ": a snapshot named " + snapshot + " may be left: "
                    + volume.state().word());
        }
        if (doubts.isEmpty()) {
            ShutdownMemo.change(run, record -> record.withFlushed(false));
            done.add("no snapshot of this run is left");
        }
        left.addAll(doubts);
    }

    /**
     * Removes the snapshots with which a restart verifies a flush. Skips runs with a shutdown record: they are not
     * restarts.
     */
    private void removeSnapshotsOfRestart(Run run, List<String> left) {
        if (flushAfterRestart.mayHaveSnapshots(run) && ShutdownMemo.read(run).equals(ShutdownRecord.EMPTY)) {
            plans.findLatest(run.id(), RestartPreflightResult.class)
                    .ifPresent(restart -> left.addAll(flushAfterRestart.removeSnapshots(run, restart.plan())));
        }
    }

    private void removeProbeFiles(Run run, List<String> done, List<String> left) {
        List<String> places = run.memory().get(HealthRecord.MEMO).probed();
        if (places.isEmpty()) {
            return;
        }
        String clusterName = run.clusterName();
        Optional<Cluster> cluster = run.findCluster();
        if (cluster.isEmpty()) {
            places.forEach(place -> left.add(
                    "%s: test files may be left: the inventory has no cluster %s".formatted(place, clusterName)));
            return;
        }
        List<String> notGone = new ArrayList<>();
        for (String place : places) {
            removeProbeFilesAt(place, cluster.get(), run).ifPresent(problem -> {
                notGone.add(place);
                left.add(problem);
            });
        }
        run.memory().change(HealthRecord.MEMO, record -> record.withProbed(notGone));
        if (notGone.isEmpty()) {
            done.add("no test file is left on a vPool");
        }
    }

    /** Cleans one {@code node/vpool}. Returns a sentence if files may remain there. */
    static Optional<String> removeProbeFilesAt(String place, Cluster cluster, Run run) {
        Target target = new Target(cluster.name(), place.substring(0, place.indexOf('/')));
        String name = place.substring(place.indexOf('/') + 1);
        Optional<VPool> vpool = cluster.vpools().stream()
                .filter(pool -> pool.name().equals(name))
                .findFirst();
        if (vpool.isEmpty()) {
            return Optional.of(place + ": test files may be left: the inventory has no vPool " + name);
        }
        VPoolProbe probe = new VPoolProbe(run.runner());
        String mark = LeftoverNames.runMark(run.id());
        Reading<List<String>> reading = Reading.readable(() -> probe.remove(target, vpool.get(), mark));
        if (reading instanceof Reading.NotRead<?> failed) {
            return Optional.of(place + ": test files may be left: " + failed.why());
        }
        List<String> files = reading.orElseThrow();
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(target.node() + ": test files are left: " + String.join(", ", files));
    }
}
