package io.quiesce.run.step;

import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.run.plan.StoredPlan;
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
    private final Supplier<Map<String, PreflightStep>> preflightSteps;

    @Autowired
    PlanTypes(ListableBeanFactory beans) {
        this.preflightSteps = SingletonSupplier.of(() -> beans.getBeansOfType(PreflightStep.class));
    }

    public PlanTypes(Map<String, PreflightStep> preflightSteps) {
        this.preflightSteps = () -> preflightSteps;
    }

    /** Returns empty for a plan of format 1, which does not name its step. */
    public Optional<PreflightStep> findPreflightStep(StoredPlan plan) {
        return Optional.ofNullable(plan.survey()).map(preflightSteps.get()::get);
    }

    public Optional<Class<? extends PreflightResult>> typeOf(StoredPlan plan) {
        return findPreflightStep(plan).map(PreflightStep::planType);
    }

    /** Returns the actions in order; none if the type is unknown. */
    public List<PlannedAction> actionsOf(StoredPlan plan) {
        return typeOf(plan).map(type -> plan.document().work(type).actions()).orElse(List.of());
    }
}
