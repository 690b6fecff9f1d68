package io.quiesce.steps.disruption;

import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RunScope;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Derives from a diagram which nodes are out of service together, and whether that shuts down the whole cluster. Pure.
 *
 * @param shutdownOfStack the steps of the stack's own shutdown; none if it has no such runbook
 */
record Outages(List<DrawnAction> actions, RunScope scope, Supplier<List<DrawnAction>> shutdownOfStack) {

    private static final String CLEAN_UP = "cleanUpRun";

    /** Returns the nodes of each disruption, with those that the diagram has powered off before it. */
    List<List<String>> groups() {
        return actions.stream()
                .filter(action -> !disruptedBy(action).isEmpty())
                .map(this::outAfter)
                .distinct()
                .toList();
    }

    List<String> poweredOff() {
        return powerOffs(actions)
                .flatMap(action -> nodesOf(action).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the smallest group that contains these nodes. A step may have work left on only part of its batch, but
     * the rest of the batch is drained too.
     */
    List<String> groupOf(List<String> nodes) {
        return groups().stream()
                .filter(group -> group.containsAll(nodes))
                .min(Comparator.comparing(List::size))
                .orElse(nodes);
    }

    /** Returns the nodes on which a change may drain the group: its members, and others such as a load balancer. */
    Set<String> drainedThrough(List<String> group) {
        Set<String> nodes = new LinkedHashSet<>(group);
        actions.stream()
                .filter(action -> !Collections.disjoint(disruptedBy(action), group))
                .forEach(action -> nodes.addAll(nodesOf(action)));
        return nodes;
    }

    /** Whether the group goes down as part of a shutdown of the whole cluster, which has its own preconditions. */
    boolean isWholeShutdown(Collection<String> group) {
        if (scope.lock().settings().containsKey(NodeSelector.NODE)) {
            return false;
        }
        if (group.containsAll(scope.remainingNodes(NodeSelector.ALL))) {
            return true;
        }
        return !DrawnDisruption.reboots(actions)
                && actions.stream().noneMatch(DrawnDisruption::isMarked)
                && !powersOffOnlySome();
    }

    private boolean powersOffOnlySome() {
        if (powerOffs(actions).findAny().isEmpty()
                || scope.lock().runbook().equals(scope.cluster().stack().shutdownRunbook())) {
            return false;
        }
        List<DrawnAction> shutdown = shutdownOfStack.get();
        List<String> requiredNodes = requiredNodesOf(shutdown);
        // the steps of a stack in Java take their nodes from a plan for the whole cluster
        return Collections.disjoint(javaSteps(actions), javaSteps(shutdown))
                && powerOffs(actions).noneMatch(action -> outAfter(action).containsAll(requiredNodes));
    }

    /**
     * Returns the nodes that a whole shutdown must power off. That need not be all: a shutdown may leave clients on,
     * and an edited runbook may lack the optional roles.
     */
    private List<String> requiredNodesOf(List<DrawnAction> shutdown) {
        List<String> requiredNodes = powerOffs(shutdown)
                .flatMap(action -> scope.remainingNodes(NodeSelector.withoutOptional(action.input("nodes"))).stream())
                .toList();
        return requiredNodes.isEmpty() ? scope.remainingNodes(NodeSelector.ALL) : requiredNodes;
    }

    /**
     * Returns the nodes that are out of service after this action. An earlier power-off or power-on counts only if it
     * lies on every path to the action.
     */
    private List<String> outAfter(DrawnAction action) {
        Set<String> out = new LinkedHashSet<>();
        for (DrawnAction earlier : actions.subList(0, actions.indexOf(action))) {
            if (action.placement().when().containsAll(earlier.placement().when())) {
                if (earlier.bean().equals(SharedSteps.SHUT_DOWN_HOSTS)) {
                    out.addAll(nodesOf(earlier));
                } else if (earlier.bean().equals(SharedSteps.SWITCH_ON_HOSTS)) {
                    nodesOf(earlier).forEach(out::remove);
                }
            }
        }
        out.addAll(disruptedBy(action));
        return List.copyOf(out);
    }

    private List<String> disruptedBy(DrawnAction action) {
        return DrawnDisruption.selectorOf(action).map(scope::remainingNodes).orElse(List.of());
    }

    private List<String> nodesOf(DrawnAction action) {
        return scope.remainingNodes(action.input("nodes"));
    }

    private static Stream<DrawnAction> powerOffs(List<DrawnAction> steps) {
        return steps.stream().filter(action -> action.bean().equals(SharedSteps.SHUT_DOWN_HOSTS));
    }

    private static List<String> javaSteps(List<DrawnAction> steps) {
        return steps.stream()
                .map(DrawnAction::bean)
                .filter(bean -> !SharedSteps.isDrawnStep(bean) && !bean.equals(CLEAN_UP))
                .toList();
    }
}
