package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.RestartComparison.Difference;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.volumes.Dtl;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.planning.NewPlans;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Finds the volumes that had a transaction log before the run that a restart undoes, and have none now. */
@Component
record LostLogs(NewPlans plans, ChangesInEffect changes) {

    /** Returns a difference for each lost log, and records the loss as an open change. */
    List<Difference> find(Run run, RestartPlan plan) {
        Optional<ShutdownPreflightResult> before = Optional.of(plan.shutdown())
                .filter(earlier -> !earlier.isEmpty())
                .flatMap(earlier -> plans.findLatest(earlier, ShutdownPreflightResult.class))
                .filter(preflightResult -> !preflightResult.withLog().isEmpty());
        if (before.isEmpty()) {
            return List.of();
        }
        ShutdownPlan stop = before.get().plan();
        VolumeSample now = volumes(run);
        List<String> lost = Dtl.lost(now, before.get().withLog());
        ChangesInEffect.recordLostLogs(run, stop.server(), lost);
        changes.noteVolumes(run, now);
        return lost.stream()
                .map(key -> new Difference(
                        plan.cluster(),
                        "volume " + stop.disks().getOrDefault(key, key),
                        "with a transaction log",
                        "without one",
                        false))
                .toList();
    }

    private static VolumeSample volumes(Run run) {
        Cluster cluster = run.cluster();
        NodeProbe probe = new NodeProbe(run.runner(), run.clock());
        Map<Target, Reading<NodeFacts>> facts =
                run.nodes(OpenVStorage.targets(cluster)).read(probe::read);
        Map<Target, List<VPoolAccess>> pools = Flush.accessesByNode(NodeReadings.answers(facts), cluster.vpools());
        Volumes volumes = new Volumes(run.runner());
        return Flush.sample(run.nodes(pools.keySet())
                .ifAny()
                .read(node -> volumes.list(node, pools.getOrDefault(node, List.of()))));
    }
}
