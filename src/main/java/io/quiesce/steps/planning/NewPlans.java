package io.quiesce.steps.planning;

import io.quiesce.core.facts.PreflightResult;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredView;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.DrainSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Stores the plans that the pre-flight checks make. Thread-safe. */
@Component
public final class NewPlans {

    private final Plans plans;
    private final DrawnActions drawn;
    private final DrainSettings drains;

    public NewPlans(Plans plans, DrawnActions drawn, DrainSettings drains) {
        this.plans = plans;
        this.drawn = drawn;
        this.drains = drains;
    }

    /** The plan that a run made last, whether or not a person agreed to it; empty if it made none. */
    public <T extends PreflightResult> Optional<T> findLatest(String runId, Class<T> type) {
        return plans.find(runId).map(kept -> kept.document().stackPlan(type));
    }

    /**
     * Stores the plan of a stack together with the diagram's own commands, replacing any earlier plan of the run.
     *
     * @param preflight the step that made the plan, recorded so that the pre-flight checks can be repeated
     * @param view the stack's part of the plan, uncut
     */
    public ShownPlan save(String runId, PreflightResult plan, PreflightStep preflight, PlanView view) {
        return save(runId, plan, preflight, view, Map.of());
    }

    /** @param scriptsOfView the text of each script that the steps of the view run, by name */
    public ShownPlan save(
            String runId,
            PreflightResult plan,
            PreflightStep preflight,
            PlanView view,
            Map<String, String> scriptsOfView) {
        DrawnPlan own = drawn.plan(runId);
        PlanView whole = DrawnPlanView.addTo(view, own);
        Map<String, String> scripts = new HashMap<>();
        RunPurpose purpose = preflight.purpose(runId);
        // the plan of a series has the status checks of its turns
        if (purpose != RunPurpose.OTHER && purpose != RunPurpose.SERIES) {
            boolean isShutdown = purpose == RunPurpose.SHUT_DOWN;
            DrawnPlan status = drawn.statusChecks(runId, isShutdown ? "State before the shutdown: " : "Final check: ");
            whole = DrawnPlanView.insert(whole, isShutdown ? 0 : whole.steps().size(), status.rows());
            scripts.putAll(status.scripts());
        }
        scripts.putAll(own.scripts());
        scripts.putAll(scriptsOfView);
        PlanDocument document = PlanDocument.of(
                        plan, own, StoredView.of(whole, "").withScripts(scripts).withStallLimit(drains.stuckAfter()))
                .withFingerprint(plan.getClass());
        StoredView shown = document.view().orElseThrow();
        plans.save(runId, plan.cluster(), shown.hash(), document.text(), Step.beanOf(preflight.getClass()));
        return new ShownPlan(shown.hash(), shown.forForm(runId));
    }
}
