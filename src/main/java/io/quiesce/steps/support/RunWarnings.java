package io.quiesce.steps.support;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.WarningKinds;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Tolerance;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Says which warnings a run tolerates, and which it waits for. A run never tolerates more than its first plan has
 * listed, or than the approval that it runs under has covered. Thread-safe.
 */
@Component
public final class RunWarnings {

    private final DeployedDiagram diagrams;
    private final Plans plans;

    RunWarnings(DeployedDiagram diagrams, Plans plans) {
        this.diagrams = diagrams;
        this.plans = plans;
    }

    /** A runbook without a plan, such as a status runbook, tolerates nothing. */
    public WarningKinds find(Run run) {
        Cluster cluster = run.cluster();
        DrawnRunbook runbook = diagrams.readForRun(run.id()).runbook();
        WarningKinds ofStack = runbook.stackFiles().warningKinds(cluster.stack().id());
        Set<String> tolerated = new HashSet<>(
                runbook.outline().hasPreflight() ? cluster.tolerance().appliedTo(ofStack.tolerated()) : Set.of());
        if (!tolerated.isEmpty()) {
            limit(run, cluster, ofStack).ifPresent(tolerated::retainAll);
        }
        return new WarningKinds(tolerated, ofStack.passing(), ofStack.dataChecks());
    }

    /** Returns the note that lists what the run tolerates, and a warning for each {@code not-tolerated} that names nothing. */
    public List<Finding> findingsForPlan(Run run) {
        Cluster cluster = run.cluster();
        Set<String> tolerated = find(run).tolerated();
        Set<String> ofStack = diagrams.readForRun(run.id())
                .runbook()
                .stackFiles()
                .warningKinds(cluster.stack().id())
                .tolerated();
        return Stream.concat(
                        tolerated.isEmpty()
                                ? Stream.empty()
                                : Stream.of(Finding.informs(cluster.name(), ToleranceCode.TOLERATED, tolerated)),
                        cluster.tolerance().removed().stream()
                                .filter(name -> !ofStack.contains(name))
                                .sorted()
                                .map(name ->
                                        Finding.needsConsent(cluster.name(), ToleranceCode.NOTHING_TO_REMOVE, name)))
                .toList();
    }

    private Optional<Collection<String>> limit(Run run, Cluster cluster, WarningKinds ofStack) {
        return run.findPlan()
                .or(() -> run.asChild().map(ChildRun::planned).flatMap(planned -> plans.find(planned.runId())))
                .map(RunWarnings::listedIn)
                .or(() -> run.power()
                        .findToleratedInAdvance()
                        .map(added -> new Tolerance(added, Set.of()).appliedTo(ofStack.tolerated())));
    }

    private static Collection<String> listedIn(StoredPlan plan) {
        return plan.findings().stream()
                .filter(finding -> ToleranceCode.TOLERATED.id().equals(finding.code()))
                .flatMap(finding -> finding.values().getOrDefault("names", List.of()).stream())
                .toList();
    }
}
