package io.quiesce.stacks.vxvm.volumes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The open shared volumes of one node and their holders, as read by {@code OpenVolumes}.
 *
 * @param groups the number of shared disk groups whose volumes were read
 * @param volumes every volume of every shared disk group
 * @param mounts the file systems mounted from these volumes
 * @param holders the holders by volume ({@code group/name}); each open volume has at least one
 * @param obstacles the mounts that cannot be restored as they are, by mount point
 */
public record VolumeUsage(
        int groups,
        List<SharedVolume> volumes,
        List<ClusterMount> mounts,
        Map<String, List<Holder>> holders,
        Map<String, MountObstacle> obstacles) {

    public VolumeUsage {
        volumes = List.copyOf(volumes);
        mounts = List.copyOf(mounts);
        holders = Map.copyOf(holders);
        obstacles = Map.copyOf(obstacles);
    }

    public VolumeUsage(
            int groups, List<SharedVolume> volumes, List<ClusterMount> mounts, Map<String, List<Holder>> holders) {
        this(groups, volumes, mounts, holders, Map.of());
    }

    public boolean hasSubmounts() {
        return holders.values().stream().flatMap(List::stream).anyMatch(holder -> holder.kind() == HolderKind.SUBMOUNT);
    }

    /** Returns a copy in which the nested mounts at these mount points hold nothing. */
    public VolumeUsage withoutSubmounts(List<String> points) {
        Map<String, List<Holder>> remaining = new HashMap<>(holders);
        remaining.replaceAll((volume, all) -> all.stream()
                .filter(holder -> holder.kind() != HolderKind.SUBMOUNT || !points.contains(holder.name()))
                .toList());
        return new VolumeUsage(groups, volumes, mounts, remaining, obstacles);
    }

    public List<SharedVolume> open() {
        return volumes.stream().filter(SharedVolume::open).toList();
    }

    /** Whether every volume was read and none is open or mounted. */
    public boolean allClosed() {
        return open().isEmpty() && mounts.isEmpty();
    }

    public Optional<ClusterMount> mountAt(String point) {
        return mounts.stream().filter(mount -> mount.point().equals(point)).findFirst();
    }

    public String holdersText(String volume) {
        return holders.getOrDefault(volume, List.of()).stream()
                .map(Holder::description)
                .collect(Collectors.joining(", "));
    }
}
