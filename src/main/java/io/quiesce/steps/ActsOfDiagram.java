package io.quiesce.steps;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.DeployedDiagram;
import io.quiesce.runbooks.rules.DrawnAct;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        Cluster cluster = inventory.require(lease.cluster());
        List<DrawnAct> acts = diagrams.of(rootId).acts().stream().map(given).toList();
        DrawnPlan plan = DrawnPlan.of(
                acts,
                cluster,
                Optional.ofNullable(lease.settings().get(NodeSelector.NODE)),
                values.of(lease, cluster),
                LeaveOut.of(lease));
        List<Finding> findings = new ArrayList<>(plan.findings());
        acts.stream()
                .filter(act -> act.bean().equals("startApplications"))
                .forEach(act ->
                        findings.addAll(values.stillHalted(cluster.name()).findings(act.name())));
        return new DrawnPlan(plan.rows(), findings);
    }
}
