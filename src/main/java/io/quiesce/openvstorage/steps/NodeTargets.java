package io.quiesce.openvstorage.steps;

import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import java.util.List;

/** Turns nodes into the targets of commands, in the same order. */
final class NodeTargets {

    private NodeTargets() {}

    static List<Target> all(Cluster cluster) {
        return of(cluster.name(), names(cluster));
    }

    static List<Target> of(String cluster, List<String> nodes) {
        return nodes.stream().map(node -> new Target(cluster, node)).toList();
    }

    static List<String> names(Cluster cluster) {
        return cluster.nodes().stream().map(Node::name).toList();
    }
}
