package io.quiesce.steps.drawn;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.core.facts.WarningKinds;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.ChangeProperties;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.RecentReadings;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.RunWarnings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Runs the drawn checks of a cluster's status runbook as a part of another run. Thread-safe. */
@Component
public final class StatusChecks {

    private static final Set<String> CHECKS = Set.of(SharedSteps.RUN_CHECK, SharedSteps.CHECK_BY_COMMAND);

    private final RunbookVersions versions;
    private final CheckRunner runner;
    private final DeployedScripts scripts;
    private final RunWarnings warnings;
    private final RecentReadings recent;
    private final Memos memos;

    StatusChecks(
            RunbookVersions versions,
            CheckRunner runner,
            DeployedScripts scripts,
            RunWarnings warnings,
            RecentReadings recent,
            Memos memos) {
        this.versions = versions;
        this.runner = runner;
        this.scripts = scripts;
        this.warnings = warnings;
        this.recent = recent;
        this.memos = memos;
    }

    /**
     * @param nodes the nodes for a check that asks every node
     * @param absent the nodes that cannot answer for the cluster
     * @param closesChanges whether a good result closes the open changes that its check clears
     */
    public List<CheckResult> run(Run run, Collection<String> nodes, Collection<String> absent, boolean closesChanges) {
        RunScope scope = RunScope.of(run);
        List<CheckResult> found = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (DrawnAction action : checksOf(scope.cluster())) {
            // results are matched by name, and an editor may have used one twice
            String name = names.add(action.name())
                    ? action.name()
                    : "%s (%s)".formatted(action.name(), String.join("/", action.path()));
            try {
                CheckDefinition order = CheckInputs.read(run.with(action.inputs()));
                List<String> asked = scope.remainingNodes(order.nodes()).stream()
                        .filter(node -> order.asksEvery() ? nodes.contains(node) : !absent.contains(node))
                        .toList();
                RecordedCheck check = runner.run(
                        run,
                        action.element(),
                        name,
                        order,
                        scope.targets(asked),
                        scripts.forStep(recent.forChecks(run), action.scripts()));
                if (closesChanges) {
                    DrawnChanges.checked(
                            run.with(ChangeProperties.clearsAsInput(action.properties())),
                            check.results(),
                            order.asksEvery());
                }
                found.addAll(check.results());
            } catch (CheckNotSentException refused) {
                found.add(CheckResult.of(name, scope.cluster().name(), CheckStatus.UNKNOWN, refused.sentence()));
            }
        }
        return found;
    }

    /** Returns the results of those status checks that a run has made among its pre-flight checks. */
    public List<CheckResult> findInPlan(String runId, Cluster cluster) {
        List<DrawnAction> actions = checksOf(cluster);
        return memos.forRun(runId).checks().all().stream()
                .filter(check -> actions.stream()
                        .anyMatch(action ->
                                action.input("command").equals(check.order().command())))
                .flatMap(check -> check.results().stream())
                .toList();
    }

    /**
     * Returns the objects that a comparison only notes: the tolerated ones, and those under {@code transient}.
     *
     * @param unawaited results whose passing objects are only noted too
     */
    public Set<String> onlyNoted(Run run, List<CheckResult> unawaited) {
        Cluster cluster = run.cluster();
        WarningKinds kinds = warnings.find(run);
        Set<String> names = new HashSet<>(kinds.tolerated());
        unawaited.stream()
                .flatMap(result -> result.objectNames().stream())
                .filter(kinds::isPassing)
                .forEach(names::add);
        runbookOf(cluster)
                .ifPresent(runbook -> names.addAll(
                        runbook.stackFiles().file(cluster.stack().id()).transients()));
        return names;
    }

    public List<DrawnAction> checksOf(Cluster cluster) {
        return runbookOf(cluster).stream()
                .flatMap(runbook -> runbook.outline().actions().stream())
                .filter(action -> CHECKS.contains(action.bean()))
                .toList();
    }

    private Optional<DrawnRunbook> runbookOf(Cluster cluster) {
        return versions.findAllowed(cluster.name(), cluster.stack().statusRunbook());
    }
}
