package io.quiesce.steps.support;

import static java.util.function.Predicate.not;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.NodeSelection;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The nodes and applications that a run may work on under its cluster lock. Pure. */
public record RunScope(ClusterLock lock, Cluster cluster) {

    public static RunScope of(Run run) {
        return new RunScope(run.lock(), run.cluster());
    }

    public LeaveOut leaveOut() {
        return LeaveOut.of(lock);
    }

    private NodeSelection select(String selector) {
        Optional<String> nodeOfRun = Optional.ofNullable(lock.settings().get(NodeSelector.NODE));
        return NodeSelector.select(selector, cluster, nodeOfRun);
    }

    /** Returns why the selector selects no node. */
    public Optional<String> refusal(String selector) {
        return select(selector) instanceof NodeSelection.BadSelector bad ? Optional.of(bad.why()) : Optional.empty();
    }

    /** Returns the selected nodes, even those that are left out; none if there is a {@link #refusal}. */
    public List<String> selectedNodes(String selector) {
        return select(selector) instanceof NodeSelection.Selected selected
                ? selected.nodes().stream().map(Node::name).toList()
                : List.of();
    }

    /** Returns the selected nodes that are not left out. */
    public List<String> remainingNodes(String selector) {
        return selectedNodes(selector).stream().filter(not(leaveOut()::has)).toList();
    }

    /** Returns the remaining nodes or, if there are none, those that were lost on battery: they may be back. */
    public List<Target> remainingOrLost(String selector, Set<String> lost) {
        return targets(
                leavesOutAll(selector)
                        ? selectedNodes(selector).stream()
                                .filter(lost::contains)
                                .toList()
                        : remainingNodes(selector));
    }

    public boolean leavesOutAll(String selector) {
        return refusal(selector).isEmpty() && remainingNodes(selector).isEmpty();
    }

    public List<Target> targets(List<String> nodes) {
        return Target.listOf(cluster.name(), nodes);
    }

    public List<Application> remainingApplications() {
        return cluster.applications().stream()
                .filter(application -> !leaveOut().has(application.name()))
                .toList();
    }

    public static List<Target> allTargets(Cluster cluster) {
        return Target.listOf(cluster.name(), cluster.nodeNames());
    }
}
