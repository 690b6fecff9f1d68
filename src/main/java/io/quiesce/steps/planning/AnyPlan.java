package io.quiesce.steps.planning;

import static io.quiesce.steps.support.StepFailureReason.NOT_IN_PLAN;
import static io.quiesce.steps.support.StepFailureReason.PLAN_NOT_APPROVED;

import io.quiesce.core.facts.PlannedAct;
import io.quiesce.core.facts.Surveyed;
import io.quiesce.run.lease.PlannedActs;
import io.quiesce.run.lease.Plans;
import io.quiesce.run.lease.StoredPlan;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepRefused;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Reads the plan of a run, whatever its type. The survey step that made the plan supplies that type. */
@Component
public final class AnyPlan implements PlannedActs {

    private final Plans plans;
    private final ApprovedPlan approved;
    private final DrawnActs drawn;
    private final Map<String, PlanSurvey> surveys;

    public AnyPlan(Plans plans, ApprovedPlan approved, DrawnActs drawn, Map<String, PlanSurvey> surveys) {
        this.plans = plans;
        this.approved = approved;
        this.drawn = drawn;
        this.surveys = Map.copyOf(surveys);
    }

    @Override
    public List<PlannedAct> actsOf(StoredPlan plan) {
        PlanSurvey survey = plan.survey() == null ? null : surveys.get(plan.survey());
        return survey == null
                ? List.of()
                : PlanBody.wholePlan(plan.body(), survey.plan()).acts();
    }

    /**
     * Returns the approved plan of a run.
     *
     * @throws StepRefused if nobody has approved it, or if it is not the one that was approved
     */
    public Surveyed of(String runId) {
        return plans.of(runId)
                .map(StoredPlan::survey)
                .map(surveys::get)
                .<Surveyed>map(survey -> approved.of(runId, survey.plan()))
                .orElseThrow(() -> ApprovedPlan.refusal(
                        PLAN_NOT_APPROVED, "This run has no plan that a person could have approved."));
    }

    /** Like {@link #of(String)}, for a step that runs of format 1 reach too. Their plans do not name their type. */
    public Surveyed of(String runId, Class<? extends Surveyed> ifUnnamed) {
        return plans.of(runId).filter(plan -> plan.survey() == null).isPresent()
                ? approved.of(runId, ifUnnamed)
                : of(runId);
    }

    /**
     * Checks that the approved plan lists the change that a step is about to make. Only values that were unknown at
     * approval may differ. Without a plan there is nothing to compare: {@code ApprovalGuard} decides whether the run
     * needs one.
     *
     * @param bean the bean name of the step
     * @throws StepRefused if the plan lacks the change or is not approved
     */
    public void require(StepContext context, String bean) {
        plans.of(context.runId()).ifPresent(plan -> requireListed(plan, context, bean));
    }

    /**
     * Like {@link #require}, for a read-only command. It passes until the approval, and if the plan is of an earlier
     * release, which listed changes only.
     */
    public void requireRead(StepContext context, String bean) {
        plans.of(context.runId())
                .filter(plan -> plan.approvedBy() != null && PlanBody.listsEveryCommand(plan.body()))
                .ifPresent(plan -> requireListed(plan, context, bean));
    }

    private void requireListed(StoredPlan plan, StepContext context, String bean) {
        Optional<List<DrawnRow>> agreed = PlanBody.drawnRows(plan.body());
        if (agreed.isEmpty()) {
            return; // the first release stored no rows
        }
        of(context.runId()); // throws unless the plan is approved
        boolean isWhole = PlanBody.listsEveryCommand(plan.body());
        List<List<DrawnRow>> missing = intendedRows(context, bean).stream()
                .map(rows -> isWhole ? rows : ReleasedRows.of(rows))
                .filter(rows -> !rows.isEmpty())
                .map(rows -> rows.stream()
                        .filter(row -> agreed.get().stream().noneMatch(listed -> listed.covers(row)))
                        .toList())
                .toList();
        if (missing.stream().noneMatch(List::isEmpty)) {
            String detail = missing.stream()
                    .flatMap(List::stream)
                    .findFirst()
                    .map(row -> ": %s, on %s".formatted(row.what(), row.where()))
                    .orElse("");
            throw ApprovedPlan.refusal(
                    NOT_IN_PLAN,
                    "The approved plan does not have what this step is about to do%s. Nothing was sent."
                            .formatted(detail));
        }
    }

    /** Plans the step again, with the inputs that it has now, once for each place that has a task of its id. */
    private Collection<List<DrawnRow>> intendedRows(StepContext context, String bean) {
        Set<String> elements = new TreeSet<>();
        List<DrawnRow> all = drawn.rowsOf(context.runId(), act -> {
            if (!act.bean().equals(bean) || !act.element().equals(context.step())) {
                return act;
            }
            elements.add(act.qualifiedId());
            Map<String, String> inputs = new HashMap<>(context.inputs());
            // a task of the same id in another phase must go on naming its own answer
            inputs.put("keepAs", act.input("keepAs"));
            return act.with(inputs);
        });
        return all.stream()
                .filter(row -> elements.contains(row.element()))
                .collect(Collectors.groupingBy(row -> row.details().path(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
