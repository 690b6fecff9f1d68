package io.quiesce.steps.preflight;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.execution.SentSteps.SentPaths;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.applications.StoppedApplications;
import io.quiesce.steps.drawn.StatusChecks;
import io.quiesce.steps.planning.DrawnActions;
import io.quiesce.steps.planning.ShippedDifferences;
import io.quiesce.steps.support.Placeholders;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Builds the {@link DrawnPlan} of a run from the diagram that the run was started with. */
@Component
record DiagramActions(
        ClusterLocks locks,
        Inventory inventory,
        DeployedDiagram diagrams,
        Memos memos,
        SentSteps sentSteps,
        RunbookVersions versions,
        WaitingRuns waiting,
        StatusChecks status,
        OpenChanges changes,
        SeriesStore series)
        implements DrawnActions {

    @Override
    public DrawnPlan plan(String runId) {
        RunScope scope = scope(runId);
        Map<String, List<String>> known =
                Placeholders.read(scope, memos.forRun(scope.lock().runId()));
        DrawnRunbook runbook = diagrams.readForRun(runId).runbook();
        List<DrawnAction> actions = runbook.outline().actions();
        DrawnPlan plan = DrawnPlanner.plan(actions, scope, known);
        List<DrawnRow> shipped =
                DrawnPlanner.plan(runbook.shippedActions(), scope, known).rows();
        List<Finding> findings = new ArrayList<>(plan.findings());
        waiting.find(runId)
                .ifPresent(run -> findings.add(Finding.informs(
                        scope.lock().cluster(),
                        DiagramCode.STARTS_LATER,
                        TimeFormat.text(run.notBefore()),
                        TimeFormat.text(run.missedAt()))));
        runbook.differences().stream().map(ShippedDifferences::finding).forEach(findings::add);
        runbook.editedScripts()
                .forEach(script -> findings.add(Finding.informs(script, DiagramCode.SCRIPT_DIFFERS_FROM_SHIPPED)));
        for (DrawnAction action : actions) {
            if (action.bean().equals(SharedSteps.START_APPLICATIONS)) {
                findings.addAll(
                        StoppedApplications.findings(changes, scope.cluster().name(), action.name()));
            }
        }
        List<DrawnRow> rows = withStatus(plan.rows(), actions, sentSteps.findByRun(runId));
        return new DrawnPlan(
                downloadingForTurns(runId, ShippedDifferences.marked(rows, shipped)),
                findings,
                plan.scripts(),
                plan.idle(),
                plan.javaSteps(),
                versions.digest(diagrams.versionOf(runId)),
                runbook.sequence());
    }

    /** A series downloads only for the nodes that get a turn. */
    private List<DrawnRow> downloadingForTurns(String runId, List<DrawnRow> rows) {
        return series.find(runId)
                .map(Series::nodesLeft)
                .map(nodes -> rows.stream()
                        .map(row -> isDownload(row) ? row.onlyOn(nodes) : row)
                        .filter(row -> !isDownload(row) || !row.nodes().isEmpty())
                        .toList())
                .orElse(rows);
    }

    private static boolean isDownload(DrawnRow row) {
        return row.permit() != null && row.permit().step().bean().equals(SharedSteps.DOWNLOAD_PATCHES);
    }

    private static List<DrawnRow> withStatus(List<DrawnRow> rows, List<DrawnAction> actions, SentPaths sent) {
        Map<List<String>, DrawnAction> byPath =
                actions.stream().collect(Collectors.toMap(DrawnAction::path, action -> action));
        return rows.stream()
                .map(row -> row.with(DrawnPlanner.statusOf(
                        row, Objects.requireNonNull(byPath.get(row.details().path())), sent)))
                .toList();
    }

    @Override
    public List<DrawnRow> rowsOf(String runId) {
        RunScope scope = scope(runId);
        List<DrawnAction> actions = diagrams.readForRun(runId).actions();
        return DrawnPlanner.plan(
                        actions,
                        scope,
                        Placeholders.read(scope, memos.forRun(scope.lock().runId())))
                .rows();
    }

    @Override
    public DrawnPlan statusChecks(String runId, String prefix) {
        RunScope scope = scope(runId);
        List<DrawnAction> checks = status.checksOf(scope.cluster()).stream()
                .map(check -> check.named(prefix + check.name()))
                .toList();
        return DrawnPlanner.plan(
                checks,
                scope,
                Placeholders.read(scope, memos.forRun(scope.lock().runId())));
    }

    private RunScope scope(String runId) {
        ClusterLock lock = locks.requireByRun(runId);
        return new RunScope(lock, inventory.require(lock.cluster()));
    }
}
