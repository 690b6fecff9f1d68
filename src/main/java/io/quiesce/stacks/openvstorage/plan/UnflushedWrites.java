package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.Naming;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What one node may hold that a shutdown did not get into the backend. Stored with the plan of a restart.
 *
 * @param node empty if it is not known which nodes ran these volumes
 * @param volumes as {@code vpool/id}
 * @param disks the names by which people know these volumes
 * @param bytes an upper bound of the size; 0 if the volumedriver reported none
 */
public record UnflushedWrites(String node, List<String> volumes, List<String> disks, long bytes) {

    /** The topic of the {@link io.quiesce.core.facts.Caution} about such data. */
    public static final String TOPIC = "unflushed-data";

    private static final int NAMED = 5;

    public UnflushedWrites {
        volumes = List.copyOf(volumes);
        disks = List.copyOf(disks);
    }

    /**
     * Groups volumes of unknown size.
     *
     * @param owners the node of each volume
     * @param names the display name of each volume that has one
     */
    public static List<UnflushedWrites> byNode(Map<String, String> owners, Map<String, String> names) {
        return new TreeSet<>(owners.values())
                .stream()
                        .map(node -> {
                            List<String> keys = owners.keySet().stream()
                                    .filter(key -> node.equals(owners.get(key)))
                                    .sorted()
                                    .toList();
                            return new UnflushedWrites(
                                    node,
                                    keys,
                                    keys.stream()
                                            .map(key -> names.getOrDefault(key, key))
                                            .toList(),
                                    0);
                        })
                        .toList();
    }

    /** Adds what another run left on the same node. */
    public UnflushedWrites mergedWith(UnflushedWrites more) {
        return new UnflushedWrites(
                node,
                union(volumes, more.volumes),
                union(disks, more.disks),
                bytes == 0 || more.bytes == 0 ? 0 : bytes + more.bytes);
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    /** Names the node, as the start of a sentence. */
    public String holder() {
        return node.isEmpty() ? "Any storage node" : node;
    }

    /** Describes the data, as in {@code up to 736 MiB of db01.raw}. */
    public String description() {
        return (bytes == 0 ? "the last writes to " : "up to " + Naming.size(bytes) + " of ")
                + Naming.firstFew(disks, NAMED);
    }

    /** What people must know until a restart has seen the data in the backend. */
    public String warning() {
        return "%s may hold data that is not in the backend: %s. Do not wipe or replace its disks, or those of the nodes that hold its transaction logs (DTLs). Do not start the virtual machines that use this data on another node; the restart runbook is safe."
                .formatted(holder(), description());
    }
}
