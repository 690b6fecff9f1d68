package io.quiesce.steps;

import io.quiesce.lease.PlannedActs;
import io.quiesce.lease.Plans;
import io.quiesce.lease.StoredPlan;
import io.quiesce.plan.PlannedAct;
import io.quiesce.work.Assignment;
import io.quiesce.work.StepRefused;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** Reads the plan of a run, whatever its type. The survey step that made the plan supplies that type. */
@Component
public final class AnyPlan implements PlannedActs {

    private final Plans plans;
    private final ApprovedPlan approved;
    private final DrawnActs drawn;
    private final Map<String, PlanSurvey> surveys;

    AnyPlan(Plans plans, ApprovedPlan approved, DrawnActs drawn, Map<String, PlanSurvey> surveys) {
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

    /** @throws StepRefused if nobody has approved the plan of the run, or if it is not the one that was approved */
    public Surveyed of(String rootId) {
        return plans.of(rootId)
                .map(StoredPlan::survey)
                .map(surveys::get)
                .<Surveyed>map(survey -> approved.of(rootId, survey.plan()))
                .orElseThrow(() -> ApprovedPlan.refusal("This run has no plan that a person could have approved."));
    }

    /**
     * Checks that the approved plan contains the act that a step is about to carry out. Only values that were unknown
     * at approval may differ. A run without a plan passes, as does a run whose plan an earlier release made.
     *
     * @param bean the bean name of the step
     * @throws StepRefused if the plan lacks the act or is not approved
     */
    void require(Assignment assignment, String bean) {
        Optional<List<DrawnRow>> agreed =
                plans.of(assignment.rootId()).flatMap(kept -> PlanBody.drawnRows(kept.body()));
        if (agreed.isEmpty()) {
            return;
        }
        of(assignment.rootId()); // throws unless the plan is approved
        List<DrawnRow> intended = intendedRows(assignment, bean);
        if (intended.stream().noneMatch(row -> agreed.get().stream().anyMatch(row::doesTheSameAs))) {
            String detail = intended.stream()
                    .findFirst()
                    .map(row -> ": %s, on %s".formatted(row.what(), row.where()))
                    .orElse("");
            throw ApprovedPlan.refusal(
                    "The approved plan does not have what this step is about to do%s. Nothing was sent."
                            .formatted(detail));
        }
    }

    /** Plans the step again, with the inputs that it has now. */
    private List<DrawnRow> intendedRows(Assignment assignment, String bean) {
        Set<String> elements = new TreeSet<>();
        DrawnPlan all = drawn.of(assignment.rootId(), act -> {
            if (!act.bean().equals(bean) || !act.element().equals(assignment.step())) {
                return act;
            }
            elements.add(DrawnPlanner.element(act));
            return act.with(assignment.inputs());
        });
        return all.rows().stream()
                .filter(row -> elements.contains(row.element()))
                .toList();
    }
}
