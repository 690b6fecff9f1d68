package io.quiesce.run.plan;

import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Reads the view of a run's current plan from the database. Thread-safe. */
@Component
public final class PlanViews {

    private final Plans plans;
    private final Leases leases;
    private final PlanTypes acts;

    PlanViews(Plans plans, Leases leases, PlanTypes acts) {
        this.plans = plans;
        this.leases = leases;
        this.acts = acts;
    }

    /** Returns the view that was stored with the plan; empty without a plan, or if an earlier release stored it. */
    public Optional<StoredView> stored(String runId) {
        return plans.of(runId).flatMap(plan -> plan.document().view());
    }

    /**
     * Like {@link #stored}, but rebuilds the view of an earlier release's plan from its actions and findings. The first
     * release did not record a plan's type, so its plans have no view.
     */
    public Optional<StoredView> of(String runId) {
        return plans.of(runId).flatMap(plan -> plan.document().view().or(() -> rebuilt(plan)));
    }

    private Optional<StoredView> rebuilt(StoredPlan plan) {
        if (plan.survey() == null) {
            return Optional.empty();
        }

        List<PlanRow> steps = PlanRow.numbered(acts.actsOf(plan));
        Optional<Lease> lease = leases.ofRunIfAny(plan.runId());
        PlanView view = new PlanView(
                lease.map(held -> held.runbook() + ", " + held.cluster()).orElse("run " + plan.runId()),
                lease.map(Lease::reason).orElse(""),
                lease.map(Lease::person).orElse(""),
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
