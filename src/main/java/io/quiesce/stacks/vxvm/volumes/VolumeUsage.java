package io.quiesce.stacks.vxvm.volumes;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/**
 * The open shared volumes of one node and their holders, as read by {@code OpenVolumes}.
 *
 * @param groups the number of shared disk groups whose volumes were read
 * @param volumes every volume of every shared disk group
 * @param mounts the file systems mounted from these volumes
 * @param holders the holders by volume ({@code group/name}); each open volume has at least one
 * @param obstacles the mounts that cannot be restored as they are, by mount point
 * @param users those that keep each mount busy, by mount point. A volume with bind mounts has several
 */
public record VolumeUsage(
        int groups,
        List<SharedVolume> volumes,
        List<ClusterMount> mounts,
        Map<String, List<Holder>> holders,
        Map<String, MountObstacle> obstacles,
        Map<String, Set<Holder>> users) {

    public VolumeUsage {
        volumes = List.copyOf(volumes);
        mounts = List.copyOf(mounts);
        holders = Map.copyOf(holders);
        obstacles = Map.copyOf(obstacles);
        users = Map.copyOf(users);
    }

    public boolean hasSubmounts() {
        return allHolders().stream().anyMatch(holder -> holder.kind() == HolderKind.SUBMOUNT);
    }

    /** Returns a copy in which the nested mounts at these mount points hold nothing. */
    public VolumeUsage withoutSubmounts(List<String> points) {
        return keeping((volume, holder) -> holder.kind() != HolderKind.SUBMOUNT || !points.contains(holder.name()));
    }

    /** Returns a copy with only those holders that the test accepts, given the volume's key. */
    public VolumeUsage keeping(BiPredicate<String, Holder> isKept) {
        Map<String, List<Holder>> remaining = new HashMap<>(holders);
        remaining.replaceAll((volume, all) ->
                all.stream().filter(holder -> isKept.test(volume, holder)).toList());
        return new VolumeUsage(groups, volumes, mounts, remaining, obstacles, users);
    }

    /** Returns what would be open after these file systems were unmounted. */
    public VolumeUsage withoutMounts(Collection<String> points) {
        Set<String> mounted = volumesAt(points);
        Map<String, List<Holder>> remaining = keeping((volume, holder) -> !isMountAt(holder, points)).holders;
        return new VolumeUsage(
                groups,
                volumes.stream()
                        .map(volume -> mounted.contains(volume.key())
                                        && remaining
                                                .getOrDefault(volume.key(), List.of())
                                                .isEmpty()
                                ? volume.asClosed()
                                : volume)
                        .toList(),
                mounts.stream().filter(mount -> !points.contains(mount.point())).toList(),
                remaining,
                obstacles,
                users);
    }

    /** Returns the keys of the volumes behind these mount points. Those of a volume set are several. */
    public Set<String> volumesAt(Collection<String> points) {
        return holders.entrySet().stream()
                .filter(entry -> entry.getValue().stream().anyMatch(holder -> isMountAt(holder, points)))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static boolean isMountAt(Holder holder, Collection<String> points) {
        return holder.kind() == HolderKind.MOUNT && points.contains(holder.name());
    }

    public Set<Holder> usersOf(Collection<String> points) {
        return points.stream()
                .flatMap(point -> users.getOrDefault(point, Set.of()).stream())
                .collect(Collectors.toSet());
    }

    public List<Holder> allHolders() {
        return holders.values().stream().flatMap(List::stream).distinct().toList();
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
