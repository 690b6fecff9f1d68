package io.quiesce.steps.planning;

import static io.quiesce.steps.support.StepFailureReason.PLAN_ALTERED;
import static io.quiesce.steps.support.StepFailureReason.PLAN_FOR_OTHER_CLUSTER;
import static io.quiesce.steps.support.StepFailureReason.PLAN_NOT_APPROVED;

import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.Surveyed;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.lease.Plans;
import io.quiesce.run.lease.StoredPlan;
import io.quiesce.run.step.ApprovedPlans;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.StepRefused;
import io.quiesce.runbooks.approval.PlanView;
import io.quiesce.runbooks.approval.StoredView;
import java.beans.Introspector;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Loads the plan of a run from the database and verifies that a person approved exactly this plan. Process variables
 * never decide what a step acts on, because any user who completes a task can write them.
 */
@Component
public final class ApprovedPlan implements ApprovedPlans {

    private final Leases leases;
    private final Plans plans;
    private final ObjectProvider<RuntimeService> runtime;
    private final DrawnActs drawn;

    public ApprovedPlan(Leases leases, Plans plans, ObjectProvider<RuntimeService> runtime, DrawnActs drawn) {
        this.leases = leases;
        this.plans = plans;
        this.runtime = runtime;
        this.drawn = drawn;
    }

    @Override
    public <T extends Surveyed> T of(String runId, Class<T> type) {
        Lease lease = leases.ofRun(runId);
        StoredPlan kept = plans.of(runId)
                .filter(plan -> plan.approvedBy() != null)
                .orElseThrow(() -> refusal(PLAN_NOT_APPROVED, "Nobody has approved a plan of this run."));
        T surveyed = PlanBody.plan(kept.body(), type);
        Object hash = hashShownIn(runId).orElse(null);
        List<DrawnRow> drawnRows = PlanBody.drawnRows(kept.body()).orElse(List.of());
        String actual = PlanBody.coveringChecks(
                fingerprint(new WholePlan(surveyed, drawnRows), PlanBody.viewDigest(kept.body())), kept.body());
        if (!kept.hash().equals(actual) || !kept.hash().equals(hash)) {
            throw refusal(
                    PLAN_ALTERED,
                    "The plan is not the one that %s approved: its fingerprint is %s, expected %s."
                            .formatted(kept.approvedBy(), kept.hash().equals(actual) ? hash : actual, kept.hash()));
        }
        if (!surveyed.cluster().equals(lease.cluster())) {
            throw refusal(
                    PLAN_FOR_OTHER_CLUSTER,
                    "The plan is for the cluster %s, but the run holds %s."
                            .formatted(surveyed.cluster(), lease.cluster()));
        }
        return surveyed;
    }

    /** If a phase holds the survey and the approval, only that phase has the variable. */
    private Optional<Object> hashShownIn(String instanceId) {
        RuntimeService engine = runtime.getObject();
        return Optional.ofNullable(engine.getVariable(instanceId, "planHash"))
                .or(() -> engine.createProcessInstanceQuery().superProcessInstanceId(instanceId).list().stream()
                        .flatMap(phase -> hashShownIn(phase.getId()).stream())
                        .findFirst());
    }

    /** The plan that a run made last, whether or not a person agreed to it; empty if it made none. */
    public <T extends Surveyed> Optional<T> latest(String runId, Class<T> type) {
        return plans.of(runId).map(kept -> PlanBody.plan(kept.body(), type));
    }

    /**
     * Stores the plan of a run with the diagram's own acts, replacing any earlier plan. The fingerprint covers the acts
     * and everything the approver reads, such as the findings. An approval therefore applies to both.
     *
     * @param survey the step that made the plan, recorded so that the survey can be repeated
     * @param view the stack's part of the plan, uncut
     */
    public ShownPlan keep(String runId, Surveyed plan, PlanSurvey survey, PlanView view) {
        return keep(runId, plan, survey, view, Map.of());
    }

    /** @param scriptsOfView the text of each script that the steps of the view run, by name */
    public ShownPlan keep(
            String runId, Surveyed plan, PlanSurvey survey, PlanView view, Map<String, String> scriptsOfView) {
        DrawnPlan own = drawn.of(runId, act -> act);
        Map<String, String> scripts = new HashMap<>(own.scripts());
        scripts.putAll(scriptsOfView);
        PlanView whole = DrawnPlanView.addTo(view, own, plan.actsAfterReboot());
        String viewDigest = whole.digest();
        String hash = fingerprint(new WholePlan(plan, own.rows()), Optional.of(viewDigest));
        StoredView stored = StoredView.of(whole, hash).withScripts(scripts);
        // a step's bean is named after its class
        String bean = Introspector.decapitalize(survey.getClass().getSimpleName());
        plans.keep(runId, plan.cluster(), hash, stored.addedTo(PlanBody.write(plan, own, viewDigest)), bean);
        return new ShownPlan(hash, stored.forForm(runId));
    }

    /** Plans of earlier releases have no digest of their view. */
    private static String fingerprint(Surveyed plan, Optional<String> viewDigest) {
        return viewDigest.isEmpty()
                ? plan.hash()
                : new Canonical(plan.hash()).add(viewDigest.get()).sha256();
    }

    public static StepRefused refusal(FailureReason reason, String text) {
        return new StepRefused(Failure.of(reason, "Check the plan", text).skippedBy("Nothing can be skipped here."));
    }
}
