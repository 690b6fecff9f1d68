package io.quiesce.run.plan;

import io.quiesce.core.facts.PlannedAct;
import io.quiesce.core.facts.Surveyed;
import io.quiesce.run.step.PlanSurvey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Knows the type of a stored plan by the step that made it. Thread-safe. */
@Component
public final class PlanTypes {

    /** Looked up at the first use, because these steps need this bean themselves. */
    private final Supplier<Map<String, PlanSurvey>> surveys;

    @Autowired
    PlanTypes(ListableBeanFactory beans) {
        this.surveys = SingletonSupplier.of(() -> beans.getBeansOfType(PlanSurvey.class));
    }

    public PlanTypes(Map<String, PlanSurvey> surveys) {
        this.surveys = () -> surveys;
    }

    /** Returns empty for a plan of format 1, which does not name its step. */
    public Optional<PlanSurvey> surveyOf(StoredPlan plan) {
        return Optional.ofNullable(plan.survey()).map(surveys.get()::get);
    }

    public Optional<Class<? extends Surveyed>> typeOf(StoredPlan plan) {
        return surveyOf(plan).map(PlanSurvey::plan);
    }

    /** Returns the actions in order; none if the type is unknown. */
    public List<PlannedAct> actsOf(StoredPlan plan) {
        return typeOf(plan).map(type -> plan.document().work(type).acts()).orElse(List.of());
    }
}
