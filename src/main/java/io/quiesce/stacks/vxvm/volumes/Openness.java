package io.quiesce.stacks.vxvm.volumes;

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
 */
public record Openness(
        int groups, List<SharedVolume> volumes, List<ClusterMount> mounts, Map<String, List<Holder>> holders) {

    public Openness {
        volumes = List.copyOf(volumes);
        mounts = List.copyOf(mounts);
        holders = Map.copyOf(holders);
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
