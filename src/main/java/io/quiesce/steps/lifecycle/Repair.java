package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RunScope;
import java.util.List;

/**
 * Decides which open changes a run will undo. A run that takes nodes out of service counts as undoing none, because it
 * would take them out while the change is still in effect. Pure.
 */
record Repair(RunScope scope, List<DrawnAction> actions) {

    boolean putsBack(OpenChange change) {
        if (!isInScope(change.node())
                || actions.stream()
                        .anyMatch(action -> DrawnDisruption.selectorOf(action).isPresent())) {
            return false;
        }
        return switch (change.kind()) {
            case OpenChange.APPLICATION ->
                !scope.leaveOut().has(change.name())
                        && actions.stream()
                                .filter(action -> action.bean().equals(SharedSteps.START_APPLICATIONS))
                                .anyMatch(action -> scope.remainingNodes(action.input("nodes"))
                                        .contains(change.node()));
            case OpenChange.DRAWN ->
                actions.stream()
                        .anyMatch(action ->
                                ChangeProperties.clears(action.properties()).contains(change.phrase()));
            default ->
                change.remedy() != null
                        && Originals.isOriginalOrCopy(
                                scope.lock().runbook(), change.remedy().runbook());
        };
    }

    /** @param node empty for the whole cluster */
    private boolean isInScope(String node) {
        return scope.lock().settings().containsKey(NodeSelector.NODE)
                ? scope.remainingNodes(NodeSelector.NODE).contains(node)
                : !scope.leaveOut().has(node);
    }
}
