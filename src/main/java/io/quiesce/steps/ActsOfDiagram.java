package io.quiesce.steps;

import io.quiesce.plan.Finding;
import io.quiesce.runbooks.DeployedDiagram;
import io.quiesce.runbooks.rules.DrawnAct;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Component;

/** Builds the {@link DrawnPlan} of a run from the diagram that the run was started with. */
@Component
final class ActsOfDiagram implements DrawnActs {

    private final ChosenNodes nodes;
    private final DeployedDiagram diagrams;
    private final RunValues values;

    ActsOfDiagram(ChosenNodes nodes, DeployedDiagram diagrams, RunValues values) {
        this.nodes = nodes;
        this.diagrams = diagrams;
        this.values = values;
    }

    @Override
    public DrawnPlan of(String rootId, UnaryOperator<DrawnAct> given) {
        RunScope scope = nodes.scope(rootId);
        List<DrawnAct> acts = diagrams.of(rootId).acts().stream().map(given).toList();
        DrawnPlan plan = DrawnPlanner.plan(acts, scope, values.of(scope));
        List<Finding> findings = new ArrayList<>(plan.findings());
        for (DrawnAct act : acts) {
            if (act.bean().equals(StartApplications.BEAN)) {
                findings.addAll(values.stillHalted(scope.cluster().name()).findings(act.name()));
            }
        }
        return new DrawnPlan(plan.rows(), findings);
    }
}
