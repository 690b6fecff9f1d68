package io.quiesce.steps.survey;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.execution.SentSteps.SentPaths;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.lease.WaitingRuns;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.steps.applications.StoppedApplications;
import io.quiesce.steps.check.StatusChecks;
import io.quiesce.steps.planning.DrawnActs;
import io.quiesce.steps.planning.ShippedDifferences;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Builds the {@link DrawnPlan} of a run from the diagram that the run was started with. */
@Component
final class ActsOfDiagram implements DrawnActs {

    private final Leases leases;
    private final Inventory inventory;
    private final DeployedDiagram diagrams;
    private final RunValues values;
    private final SentSteps sentSteps;
    private final StoppedApplications stopped;
    private final RunbookVersions versions;
    private final WaitingRuns waiting;
    private final StatusChecks status;

    ActsOfDiagram(
            Leases leases,
            Inventory inventory,
            DeployedDiagram diagrams,
            RunValues values,
            SentSteps sentSteps,
            StoppedApplications stopped,
            RunbookVersions versions,
            WaitingRuns waiting,
            StatusChecks status) {
        this.stopped = stopped;
        this.leases = leases;
        this.inventory = inventory;
        this.diagrams = diagrams;
        this.values = values;
        this.sentSteps = sentSteps;
        this.versions = versions;
        this.waiting = waiting;
        this.status = status;
    }

    @Override
    public DrawnPlan of(String runId, UnaryOperator<DrawnAct> given) {
        RunScope scope = scope(runId);
        Map<String, List<String>> known = values.of(scope);
        DrawnRunbook runbook = diagrams.of(runId).runbook();
        List<DrawnAct> acts = runbook.outline().acts().stream().map(given).toList();
        DrawnPlan plan = DrawnPlanner.plan(acts, scope, known);
        List<DrawnRow> shipped =
                DrawnPlanner.plan(runbook.shippedActs(), scope, known).rows();
        List<Finding> findings = new ArrayList<>(plan.findings());
        waiting.of(runId)
                .ifPresent(run -> findings.add(Finding.informs(
                        scope.lease().cluster(),
                        DiagramCode.STARTS_LATER,
                        TimeFormat.text(run.notBefore()),
                        TimeFormat.text(run.missedAt()))));
        runbook.differences().stream().map(ShippedDifferences::finding).forEach(findings::add);
        runbook.editedScripts()
                .forEach(script -> findings.add(Finding.informs(script, DiagramCode.SCRIPT_DIFFERS_FROM_SHIPPED)));
        for (DrawnAct act : acts) {
            if (act.bean().equals(SharedSteps.START_APPLICATIONS)) {
                findings.addAll(stopped.findings(scope.cluster().name(), act.name()));
            }
        }
        List<DrawnRow> rows = withStatus(plan.rows(), acts, sentSteps.of(runId));
        return new DrawnPlan(
                ShippedDifferences.marked(rows, shipped),
                findings,
                plan.scripts(),
                plan.idle(),
                plan.javaSteps(),
                versions.digest(diagrams.versionOf(runId)),
                runbook.sequence());
    }

    private static List<DrawnRow> withStatus(List<DrawnRow> rows, List<DrawnAct> acts, SentPaths sent) {
        Map<List<String>, DrawnAct> byPath = acts.stream().collect(Collectors.toMap(DrawnAct::path, act -> act));
        return rows.stream()
                .map(row -> row.with(DrawnPlanner.statusOf(
                        row, Objects.requireNonNull(byPath.get(row.details().path())), sent)))
                .toList();
    }

    @Override
    public List<DrawnRow> rowsOf(String runId, UnaryOperator<DrawnAct> given) {
        RunScope scope = scope(runId);
        List<DrawnAct> acts = diagrams.of(runId).acts().stream().map(given).toList();
        return DrawnPlanner.plan(acts, scope, values.of(scope)).rows();
    }

    @Override
    public DrawnPlan statusChecks(String runId, String prefix) {
        RunScope scope = scope(runId);
        List<DrawnAct> checks = status.checksOf(scope.cluster()).stream()
                .map(check -> check.named(prefix + check.name()))
                .toList();
        return DrawnPlanner.plan(checks, scope, values.of(scope));
    }

    private RunScope scope(String runId) {
        Lease lease = leases.ofRun(runId);
        return new RunScope(lease, inventory.require(lease.cluster()));
    }
}
