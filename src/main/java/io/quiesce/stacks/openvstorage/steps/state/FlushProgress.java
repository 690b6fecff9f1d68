package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the flushes of one run have seen of each volume, by {@code vpool/id}. Pure.
 *
 * @param owners the node that last answered as the owner
 * @param inBackend the volumes whose writes have all arrived
 * @param unverified the volumes that a shutdown on battery skips under the policy {@code go-on}, each with its likely
 *     owner, or an empty string if that is unknown
 * @param early the latest flush while guests still ran
 */
public record FlushProgress(
        Map<String, String> owners, Set<String> inBackend, Map<String, String> unverified, Optional<EarlyFlush> early) {

    public static final FlushProgress NONE = new FlushProgress(Map.of(), Set.of(), Map.of(), Optional.empty());

    public FlushProgress {
        owners = Map.copyOf(owners);
        inBackend = Set.copyOf(inBackend);
        unverified = Map.copyOf(unverified);
    }

    /**
     * Returns a copy updated with the sample. A volume that no owner has reported keeps its earlier state.
     *
     * @param isIdle accepts the volumes that nothing has written to since their snapshot
     */
    public FlushProgress updatedWith(ShutdownPlan plan, VolumeSample sample, Predicate<String> isIdle) {
        Map<String, String> nodes = new HashMap<>(owners);
        Set<String> arrived = new HashSet<>(inBackend);
        for (Volume volume : sample.volumes()) {
            Target holder = sample.holders().get(volume.key());
            // the deletion of a snapshot says nothing about the data
            if (holder == null || volume.state() == VolumeState.CLEANED) {
                continue;
            }
            // every node answers for a template, so only the storagedriver tells its owner
            nodes.put(
                    volume.key(),
                    plan.pools().stream()
                            .filter(pool -> volume.owner().equals(Optional.of(pool.storagedriver())))
                            .map(PoolToFlush::node)
                            .findFirst()
                            .orElse(holder.node()));
            if (!volume.takesWrites() || (volume.state() == VolumeState.FLUSHED && isIdle.test(volume.key()))) {
                arrived.add(volume.key());
            } else {
                arrived.remove(volume.key());
            }
        }
        return new FlushProgress(nodes, arrived, unverified, early);
    }

    /**
     * Returns a copy for when something may have written since the flush. Only the volumes of the nodes that are
     * {@code down} still count as flushed.
     */
    public FlushProgress afterWrites(Set<String> down) {
        return new FlushProgress(owners, flushedOn(down), unverified, early);
    }

    public FlushProgress withUnverified(Map<String, String> volumes) {
        // keep the owner that was recorded first, even if another node has crashed since
        Map<String, String> all = new HashMap<>(volumes);
        all.putAll(unverified);
        all.keySet().removeAll(owners.keySet());
        return new FlushProgress(owners, inBackend, all, early);
    }

    public FlushProgress withEarly(EarlyFlush flush) {
        return new FlushProgress(owners, inBackend, unverified, Optional.of(flush));
    }

    /** Returns the volumes of these nodes that are in the backend, in a new set. */
    public Set<String> flushedOn(Set<String> nodes) {
        return inBackend.stream()
                .filter(volume -> nodes.contains(owners.get(volume)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the last known owner of each volume that the run has planned or seen, in a new map. */
    public Map<String, String> lastOwners(ShutdownPlan plan) {
        Map<String, String> all = plan.owners();
        all.putAll(owners);
        return all;
    }

    /** Like {@link #unverified}, with the volumes of the nodes that were lost before their flush had finished. */
    public Map<String, String> allUnverified(ShutdownPlan plan, Set<String> lost) {
        Map<String, String> all = lastOwners(plan);
        all.values().retainAll(lost);
        all.putAll(unverified);
        all.keySet().removeAll(inBackend);
        return all;
    }
}
