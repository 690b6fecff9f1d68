package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.FlushedVolumes;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting.Away;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Gathers the facts for {@link AbsentVolumes}. It asks about the absent nodes each time, since anybody may switch one on. */
@Component
public final class AbsentOwners {

    private final PresenceProbe presence;
    private final SeenNodes seen;
    private final FlushedVolumes flushed;

    AbsentOwners(PresenceProbe presence, SeenNodes seen, FlushedVolumes flushed) {
        this.presence = presence;
        this.seen = seen;
        this.flushed = flushed;
    }

    /** Adds the volumes that need no other node, because they were flushed when their own went off. */
    public PreflightReadings addFlushed(Run run, PreflightReadings preflight) {
        Set<String> answering =
                preflight.facts().keySet().stream().map(Target::node).collect(Collectors.toSet());
        return preflight.withFlushed(
                find(run, preflight.volumeSample(), answering).flushed().keySet());
    }

    /**
     * Finds the volumes that a shutdown need not wait for, because their node is down. Also deletes the stored proof of
     * flush of each volume that the sample shows running.
     *
     * @param sample the listed volumes, except those whose owner the run already knows
     * @param asked the nodes that were asked for the sample, or that serve no vPool
     */
    public AbsentVolumes find(Run run, VolumeSample sample, Set<String> asked) {
        Cluster cluster = run.cluster();
        flushed.forget(cluster.name(), sample.holders().keySet());
        List<Target> absent = Target.listOf(cluster.name(), OpenVStorage.storageNodes(cluster)).stream()
                .filter(node -> !asked.contains(node.node())
                        || sample.notRead().containsKey(node)
                        || sample.faults().containsKey(node))
                .toList();
        if (absent.isEmpty() || sample.withoutOwner().isEmpty()) {
            return AbsentVolumes.NONE;
        }
        return AbsentVolumes.judge(
                sample.withoutOwner(),
                flushed.findOwners(cluster.name()),
                judge(run, absent),
                run.power().leavesOutAbsent());
    }

    /** Asks these nodes and their BMCs whether they may still be writing. */
    Map<String, Away> judge(Run run, List<Target> nodes) {
        Map<String, Away> away = new HashMap<>();
        if (!nodes.isEmpty()) {
            Set<String> shutDown = seen.findShutDown(run.cluster().name());
            presence.ask(nodes, run.runner())
                    .forEach((node, now) -> away.put(node.node(), now.judgeAway(shutDown.contains(node.node()))));
        }
        return away;
    }
}
