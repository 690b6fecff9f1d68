package io.quiesce.steps;

import io.quiesce.lease.PlannedActs;
import io.quiesce.lease.StoredPlan;
import io.quiesce.plan.PlannedAct;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Lists the acts of a stored plan. The survey step that made the plan supplies its type. */
@Component
final class ActsOfPlan implements PlannedActs {

    private final Map<String, PlanSurvey> surveys;

    ActsOfPlan(Map<String, PlanSurvey> surveys) {
        this.surveys = Map.copyOf(surveys);
    }

    @Override
    public List<PlannedAct> of(StoredPlan plan) {
        PlanSurvey survey = plan.survey() == null ? null : surveys.get(plan.survey());
        return survey == null
                ? List.of()
                : PlanBody.wholePlan(plan.body(), survey.plan()).acts();
    }
}
