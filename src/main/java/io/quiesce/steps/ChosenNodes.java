package io.quiesce.steps;

import io.quiesce.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.Selection;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Failure;
import io.quiesce.work.InputKind;
import io.quiesce.work.StepRefused;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Selects the nodes of a step among those of the cluster that the run holds, as its diagram says. */
@Described.Part(
        inputs =
                @Described.Input(
                        name = "nodes",
                        label = "Nodes",
                        group = "Where",
                        text =
                                "Which nodes are meant. all: every node of the cluster. node: the one that a person chose at "
                                        + "the start. You can also write roles of the inventory and names, separated by commas. "
                                        + "Empty: the nodes that the call of this phase names.",
                        kind = InputKind.NODES,
                        ofCall = true))
@Component
final class ChosenNodes {

    private final Leases leases;
    private final Inventory inventory;
    private final Skipped skipped;

    ChosenNodes(Leases leases, Inventory inventory, Skipped skipped) {
        this.leases = leases;
        this.inventory = inventory;
        this.skipped = skipped;
    }

    /**
     * Returns the selected nodes, minus those left out at the start of the run. The result may be empty.
     *
     * @throws StepRefused if nothing is selected: an empty selection never means all
     */
    List<Target> of(Assignment assignment) {
        Lease lease = leases.ofRun(assignment.rootId());
        Cluster cluster = inventory.require(lease.cluster());
        Selection selection = NodeSelector.select(
                assignment.inputs().getOrDefault("nodes", ""),
                cluster,
                Optional.ofNullable(lease.settings().get(NodeSelector.NODE)));
        if (selection instanceof Selection.Refused refused) {
            throw new StepRefused(new Failure(
                    "Select nodes",
                    "",
                    "",
                    "",
                    "No node was selected. " + refused.why(),
                    "Nothing is done.",
                    List.of()));
        }
        LeaveOut leaveOut = LeaveOut.of(lease);
        return ((Selection.Selected) selection)
                .nodes().stream()
                        .filter(node -> !leaveOut.has(node.name()))
                        .map(node -> new Target(cluster.name(), node.name()))
                        .toList();
    }

    /** Like {@link #of}, but also omits the nodes that a person skipped at the given steps. */
    List<Target> left(Assignment assignment, Set<String> steps) {
        Set<String> without = skipped.of(assignment.rootId(), steps);
        return of(assignment).stream()
                .filter(target -> !without.contains(target.node()))
                .toList();
    }

    /** The applications of the cluster, without those that a person left out when the run was started. */
    List<Application> applications(String rootId) {
        Lease lease = leases.ofRun(rootId);
        return LeaveOut.of(lease).without(inventory.require(lease.cluster()).applications());
    }
}
