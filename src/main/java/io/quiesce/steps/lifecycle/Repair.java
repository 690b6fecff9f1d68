package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.changes.ChangeProperties;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RunScope;
import java.util.List;

/**
 * Decides which open changes a run will undo. A run that takes nodes out of service counts as undoing none, because it
 * would take them out while the change is still in effect. Pure.
 */
record Repair(RunScope scope, List<DrawnAct> acts) {

    boolean putsBack(OpenChange change) {
        if (!isInScope(change.node())
                || acts.stream().anyMatch(act -> DrawnDisruption.selectorOf(act).isPresent())) {
            return false;
        }
        return switch (change.kind()) {
            case OpenChange.APPLICATION ->
                !scope.leaveOut().has(change.name())
                        && acts.stream()
                                .filter(act -> act.bean().equals(SharedSteps.START_APPLICATIONS))
                                .anyMatch(act ->
                                        scope.remainingNodes(act.input("nodes")).contains(change.node()));
            case OpenChange.DRAWN ->
                acts.stream().anyMatch(act -> ChangeProperties.clears(act.properties())
                        .contains(change.phrase()));
            default ->
                change.remedy() != null
                        && Originals.isOf(
                                scope.lease().runbook(), change.remedy().runbook());
        };
    }

    /** @param node empty for the whole cluster */
    private boolean isInScope(String node) {
        return scope.lease().settings().containsKey(NodeSelector.NODE)
                ? scope.remainingNodes(NodeSelector.NODE).contains(node)
                : !scope.leaveOut().has(node);
    }
}
