package io.quiesce.stacks.openvstorage.volumes;

import io.quiesce.core.command.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The merged answers of several nodes, with one entry per volume.
 *
 * @param volumes each volume as its owner reports it, sorted by {@code vpool/id}. A volume that only other nodes
 *     report is {@link VolumeState#UNOWNED} or unreachable, never at rest.
 * @param holders the node that answered as owner, by {@link Volume#key()}
 * @param faults per node, the vPools it could not list
 * @param silentPools vPools that no node could list; their volumes are unknown
 * @param notRead the reason for each node that did not answer
 */
public record VolumeSample(
        List<Volume> volumes,
        Map<String, Target> holders,
        Map<Target, List<PoolFault>> faults,
        Set<String> silentPools,
        Map<Target, String> notRead) {

    public VolumeSample {
        volumes = List.copyOf(volumes);
        holders = Map.copyOf(holders);
        faults = Map.copyOf(faults);
        silentPools = Set.copyOf(silentPools);
        notRead = Map.copyOf(notRead);
    }

    /** Returns the volumes that are neither at rest nor excused by a person. */
    public List<Volume> unflushedVolumes(Set<String> excused) {
        return volumes.stream()
                .filter(volume -> !volume.state().atRest() && !excused.contains(volume.key()))
                .toList();
    }

    /** Returns the volumes of {@link #unflushedVolumes} that will not come to rest by waiting. */
    public List<Volume> stuck(Set<String> excused) {
        return unflushedVolumes(excused).stream()
                .filter(volume -> volume.state().stuck())
                .toList();
    }

    /**
     * Whether the volume exists but no node runs it. Clients since 6.0 name no owner for a stopped volume. An
     * unowned volume therefore counts only if all nodes answered.
     */
    public boolean isStopped(Volume volume) {
        return volume.state() == VolumeState.UNREACHABLE
                || (volume.state() == VolumeState.UNOWNED && notRead.isEmpty() && faults.isEmpty());
    }

    public Map<String, List<Volume>> volumesByVPool() {
        return volumes.stream().collect(Collectors.groupingBy(Volume::vpool));
    }

    public VolumeSample without(Set<String> keys) {
        return new VolumeSample(
                volumes.stream().filter(volume -> !keys.contains(volume.key())).toList(),
                holders,
                faults,
                silentPools,
                notRead);
    }

    /** Returns the keys of the volumes that no answering node claims. */
    public List<String> withoutOwner() {
        return volumes.stream()
                .filter(volume -> volume.state().lacksOwner())
                .map(Volume::key)
                .toList();
    }
}
