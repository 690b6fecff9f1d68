package io.quiesce.steps;

import io.quiesce.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.NodeSelection;
import io.quiesce.lease.Lease;
import java.util.List;
import java.util.Optional;

/**
 * The nodes that a run may work on. Pure.
 *
 * @param node the node that the run is about, unless it is about the whole cluster
 */
record RunScope(Cluster cluster, Optional<String> node, LeaveOut leaveOut) {

    static RunScope of(Lease lease, Inventory inventory) {
        Optional<String> node = Optional.ofNullable(lease.settings().get(NodeSelector.NODE));
        return new RunScope(inventory.require(lease.cluster()), node, LeaveOut.of(lease));
    }

    /** Returns why the selector selects no node. */
    Optional<String> refusal(String selector) {
        return NodeSelector.select(selector, cluster, node) instanceof NodeSelection.BadSelector refused
                ? Optional.of(refused.why())
                : Optional.empty();
    }

    /** Returns the selected nodes, even those that are left out; none if there is a {@link #refusal}. */
    List<String> selectedNodes(String selector) {
        return NodeSelector.select(selector, cluster, node) instanceof NodeSelection.Selected selected
                ? selected.nodes().stream().map(Node::name).toList()
                : List.of();
    }

    /** Returns the selected nodes that are not left out. */
    List<String> remainingNodes(String selector) {
        return selectedNodes(selector).stream()
                .filter(name -> !leaveOut.has(name))
                .toList();
    }

    boolean leavesOutAll(String selector) {
        return refusal(selector).isEmpty() && remainingNodes(selector).isEmpty();
    }

    List<Target> targets(List<String> nodes) {
        return nodes.stream().map(name -> new Target(cluster.name(), name)).toList();
    }

    List<Application> remainingApplications() {
        return cluster.applications().stream()
                .filter(application -> !leaveOut.has(application.name()))
                .toList();
    }

    static List<Target> allTargets(Cluster cluster) {
        return cluster.nodes().stream()
                .map(node -> new Target(cluster.name(), node.name()))
                .toList();
    }
}
