package io.quiesce.run.gate;

import io.quiesce.run.plan.PlanDocument;
import io.quiesce.run.step.StepContext;
import java.util.Optional;

/** Compares a drawn step with a plan that an earlier release made, and whose rows therefore have no permits. */
@FunctionalInterface
public interface EarlierComparison {

    /** Returns what the step is about to do and the plan does not have; empty if the plan covers the step. */
    Optional<String> difference(PlanDocument approved, StepContext context, String bean);
}
