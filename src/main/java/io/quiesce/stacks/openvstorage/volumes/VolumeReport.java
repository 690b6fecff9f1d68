package io.quiesce.stacks.openvstorage.volumes;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * One node's report on its vPools.
 *
 * @param listed the vPools that the node could list; {@code volumes} includes the volumes that other nodes own
 * @param clients the network clients of this node's volumes
 * @param tooOld the vPools whose volumedriver is too old to list its clients
 * @param clientsUnread the error of each vPool whose volumedriver failed to list its clients
 * @param disks the display name of each volume by {@link Volume#key()}, such as {@code db01-root.raw of db01}
 * @param dependencies the node's guest disks, its volumes' metadata servers, and its own addresses
 */
public record VolumeReport(
        Set<String> listed,
        List<Volume> volumes,
        List<PoolFault> faults,
        List<EdgeClient> clients,
        Set<String> tooOld,
        Map<String, String> clientsUnread,
        Map<String, String> disks,
        VolumeDependencies dependencies) {
    public VolumeReport {
        listed = Set.copyOf(listed);
        volumes = List.copyOf(volumes);
        faults = List.copyOf(faults);
        clients = List.copyOf(clients);
        tooOld = Set.copyOf(tooOld);
        clientsUnread = Map.copyOf(clientsUnread);
        disks = Map.copyOf(disks);
    }

    public VolumeReport(Set<String> listed, List<Volume> volumes, List<PoolFault> faults) {
        this(listed, volumes, faults, List.of(), Set.of(), Map.of(), Map.of(), VolumeDependencies.NONE);
    }

    /** Merges the display names, and prefers the longer one: only a guest's node adds the name of the guest. */
    public static Map<String, String> diskNames(Collection<VolumeReport> reports) {
        Map<String, String> names = new TreeMap<>();
        reports.forEach(report -> report.disks.forEach(
                (key, name) -> names.merge(key, name, (one, other) -> one.length() < other.length() ? other : one)));
        return names;
    }
}
