package io.quiesce.stacks.openvstorage.volumes;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What ties the volumes in one node's report to other nodes.
 *
 * @param guestDisks the disks of the node's virtual machines that lie on a vPool, whether the guests run or not
 * @param metadataServers the addresses of the metadata servers of the node's own volumes, by {@link Volume#key()}. The
 *     first one is the master
 * @param addresses the node's own IPv4 addresses
 */
public record VolumeDependencies(
        List<GuestDisk> guestDisks, Map<String, List<String>> metadataServers, Set<String> addresses) {

    public static final VolumeDependencies NONE = new VolumeDependencies(List.of(), Map.of(), Set.of());

    /** @param volume its {@link Volume#key()}; empty if the volumedriver did not say which volume the file is */
    public record GuestDisk(String guest, String file, Optional<String> volume) {}

    public VolumeDependencies {
        guestDisks = List.copyOf(guestDisks);
        metadataServers = Map.copyOf(metadataServers);
        addresses = Set.copyOf(addresses);
    }
}
