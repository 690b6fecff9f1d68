package io.quiesce.powerfailure;

import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Role;
import io.quiesce.lease.ChildRun;
import io.quiesce.lease.ChildRuns;
import io.quiesce.lease.Plans;
import io.quiesce.lease.StoredPlan;
import io.quiesce.plan.FindingSeverity;
import io.quiesce.plan.PlannedPower;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.plan.PlanBody;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the plans of a shutdown: its own, or for a site one for each cluster. The run may have ended. */
@Component
final class ShutdownParts {

    private static final Role BACKEND = new Role("backend");

    record Part(Cluster cluster, StoredPlan plan) {}

    private final Inventory inventory;
    private final Originals runbooks;
    private final ChildRuns children;
    private final Plans plans;

    ShutdownParts(Inventory inventory, Originals runbooks, ChildRuns children, Plans plans) {
        this.inventory = inventory;
        this.runbooks = runbooks;
        this.children = children;
        this.plans = plans;
    }

    /** @param name of the run's cluster or site */
    List<Part> of(String name, String run) {
        return inventory.site(name).isEmpty()
                ? part(name, run).stream().toList()
                : children.ofParent(run).stream()
                        .filter(ChildRun::planOnly)
                        .flatMap(child -> part(child.cluster(), child.id()).stream())
                        .toList();
    }

    private Optional<Part> part(String cluster, String run) {
        return inventory.cluster(cluster).flatMap(known -> plans.of(run).map(plan -> new Part(known, plan)));
    }

    /** Whether {@link #nodesToPowerOff} misses none. A plan with more than notes may have left some out. */
    boolean knowsAllNodes(String name, String run) {
        return inventory.cluster(name).filter(this::hasOwnSteps).isPresent()
                || plans.of(run).stream()
                        .flatMap(plan -> plan.findings().stream())
                        .allMatch(finding -> finding.severity() == FindingSeverity.INFORMS);
    }

    /** Returns the nodes that a shutdown like this one powers off. Others, such as clients, stay on. */
    List<Target> nodesToPowerOff(String name, String run, boolean backendToo) {
        return inventory
                .cluster(name)
                .filter(this::hasOwnSteps)
                .map(cluster -> ofInventory(cluster, backendToo))
                .orElseGet(() -> of(name, run).stream()
                        .flatMap(part -> hasOwnSteps(part.cluster())
                                ? ofInventory(part.cluster(), backendToo)
                                : ofDiagram(part)))
                .distinct()
                .toList();
    }

    /** The steps of such a stack take their nodes from the cluster, and not from the diagram. */
    private boolean hasOwnSteps(Cluster cluster) {
        return runbooks.starts().containsKey(cluster.stack().shutdownRunbook());
    }

    private static Stream<Target> ofInventory(Cluster cluster, boolean backendToo) {
        return cluster.nodes().stream()
                .filter(node -> backendToo || !node.roles().contains(BACKEND))
                .map(node -> new Target(cluster.name(), node.name()));
    }

    private static Stream<Target> ofDiagram(Part part) {
        return PlanBody.drawnRows(part.plan().body()).orElse(List.of()).stream()
                .filter(row -> row.details().power() == PlannedPower.OFF)
                .flatMap(row -> row.nodes().stream())
                .map(node -> new Target(part.cluster().name(), node));
    }
}
