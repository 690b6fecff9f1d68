package io.quiesce.runbooks.questions;

import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.ShownFinding;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.plan.StoredView;
import io.quiesce.run.step.PlanTypes;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Reads the view of a run's current plan from the database. Thread-safe. */
@Component
public final class PlanViews {

    private final Plans plans;
    private final ClusterLocks locks;
    private final PlanTypes planTypes;

    PlanViews(Plans plans, ClusterLocks locks, PlanTypes planTypes) {
        this.plans = plans;
        this.locks = locks;
        this.planTypes = planTypes;
    }

    /** Returns the view that was stored with the plan; empty without a plan, or if it has none. */
    public Optional<StoredView> findStored(String runId) {
        return plans.find(runId).flatMap(plan -> plan.document().view());
    }

    /**
     * Like {@link #findStored}, but rebuilds a missing view from the plan's actions and findings. A plan of format 1
     * does not name its type, so it has no view.
     */
    public Optional<StoredView> findOrRebuild(String runId) {
        return plans.find(runId).flatMap(plan -> plan.document().view().or(() -> rebuilt(plan)));
    }

    private Optional<StoredView> rebuilt(StoredPlan plan) {
        if (plan.survey() == null) {
            return Optional.empty();
        }

        List<PlanRow> steps = PlanRow.numbered(planTypes.actionsOf(plan));
        Optional<ClusterLock> lock = locks.findHeldByRun(plan.runId());
        PlanView view = new PlanView(
                lock.map(held -> held.runbook() + ", " + held.cluster()).orElse("run " + plan.runId()),
                lock.map(ClusterLock::reason).orElse(""),
                lock.map(ClusterLock::person).orElse(""),
                "",
                "An earlier release made this plan. It omits the diagram's waits and read-only commands, and may list"
                        + " its changes out of order.",
                null,
                steps,
                plan.findings().stream().sorted().map(ShownFinding::of).toList(),
                null,
                null);
        return Optional.of(StoredView.of(view, plan.hash()));
    }
}
