package io.quiesce.core.command;

import java.util.Collection;
import java.util.List;

/**
 * Where a command goes: one node of one cluster, by the names the inventory gives them.
 *
 * @param cluster the cluster's name, never blank
 * @param node the node's name, never blank
 */
public record Target(String cluster, String node) implements Comparable<Target> {

    public Target {
        if (cluster.isBlank() || node.isBlank()) {
            throw new IllegalArgumentException(
                    "a target needs a cluster and a node, but cluster is '%s' and node is '%s'"
                            .formatted(cluster, node));
        }
    }

    /** Returns one target for each of the nodes, in the same order. */
    public static List<Target> listOf(String cluster, Collection<String> nodes) {
        return nodes.stream().map(node -> new Target(cluster, node)).toList();
    }

    public static List<String> names(Collection<Target> targets) {
        return targets.stream().map(Target::node).toList();
    }

    @Override
    public int compareTo(Target other) {
        int byCluster = cluster.compareTo(other.cluster);
        return byCluster != 0 ? byCluster : node.compareTo(other.node);
    }

    /** {@code cluster/node}, as people write it. */
    @Override
    public String toString() {
        return cluster + "/" + node;
    }
}
