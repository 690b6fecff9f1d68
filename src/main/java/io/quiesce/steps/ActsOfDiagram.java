package io.quiesce.steps;

import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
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

    private final Leases leases;
    private final Inventory inventory;
    private final DeployedDiagram diagrams;
    private final RunValues values;

    ActsOfDiagram(Leases leases, Inventory inventory, DeployedDiagram diagrams, RunValues values) {
        this.leases = leases;
        this.inventory = inventory;
        this.diagrams = diagrams;
        this.values = values;
    }

    @Override
    public DrawnPlan of(String rootId, UnaryOperator<DrawnAct> given) {
        Lease lease = leases.ofRun(rootId);
        RunScope scope = RunScope.of(lease, inventory);
        List<DrawnAct> acts = diagrams.of(rootId).acts().stream().map(given).toList();
        DrawnPlan plan = DrawnPlanner.plan(acts, scope, values.of(lease, scope.cluster()));
        List<Finding> findings = new ArrayList<>(plan.findings());
        for (DrawnAct act : acts) {
            if (act.bean().equals(StartApplications.BEAN)) {
                findings.addAll(values.stillHalted(scope.cluster().name()).findings(act.name()));
            }
        }
        return new DrawnPlan(plan.rows(), findings);
    }
}
