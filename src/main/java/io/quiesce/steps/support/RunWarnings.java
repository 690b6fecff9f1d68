package io.quiesce.steps.support;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.WarningKinds;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Tolerance;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Says which warnings a run tolerates, and which it waits for. A run never tolerates more than its first plan has
 * listed, or than the approval that it runs under has covered. Thread-safe.
 */
@Component
public final class RunWarnings {

    private final DeployedDiagram diagrams;
    private final Plans plans;
    private final ChildRuns children;
    private final Battery battery;

    RunWarnings(DeployedDiagram diagrams, Plans plans, ChildRuns children, Battery battery) {
        this.diagrams = diagrams;
        this.plans = plans;
        this.children = children;
        this.battery = battery;
    }

    /** A runbook without a plan, such as a status runbook, tolerates nothing. */
    public WarningKinds find(StepContext context) {
        Cluster cluster = context.cluster();
        DrawnRunbook runbook = diagrams.readForRun(context.runId()).runbook();
        WarningKinds ofStack = runbook.stackFiles().warningKinds(cluster.stack().id());
        Set<String> tolerated = new HashSet<>(
                runbook.outline().hasPreflight() ? cluster.tolerance().appliedTo(ofStack.tolerated()) : Set.of());
        if (!tolerated.isEmpty()) {
            limit(context.runId(), cluster, ofStack).ifPresent(tolerated::retainAll);
        }
        return new WarningKinds(tolerated, ofStack.passing(), ofStack.dataChecks());
    }

    /** Returns the note in which a plan lists what its run tolerates; empty if that is nothing. */
    public Optional<Finding> noteForPlan(StepContext context) {
        return Optional.of(find(context).tolerated())
                .filter(names -> !names.isEmpty())
                .map(names -> Finding.informs(context.cluster().name(), ToleranceCode.TOLERATED, names));
    }

    private Optional<Collection<String>> limit(String runId, Cluster cluster, WarningKinds ofStack) {
        return plans.find(runId)
                .or(() -> children.find(runId).map(ChildRun::planned).flatMap(planned -> plans.find(planned.runId())))
                .map(RunWarnings::listedIn)
                .or(() -> battery.findToleratedInAdvance(runId, cluster.name())
                        .map(added -> new Tolerance(added, Set.of()).appliedTo(ofStack.tolerated())));
    }

    private static Collection<String> listedIn(StoredPlan plan) {
        return plan.findings().stream()
                .filter(finding -> ToleranceCode.TOLERATED.id().equals(finding.code()))
                .flatMap(finding -> finding.values().getOrDefault("names", List.of()).stream())
                .toList();
    }
}
