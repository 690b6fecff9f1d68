package io.quiesce.steps.plan;

import io.quiesce.execution.api.StepContext;

/** Repeats the pre-flight checks that a run's diagram defines. */
@FunctionalInterface
public interface RepeatedChecks {

    /** Runs those checks again that the run has made, and stores their new results. */
    void repeat(StepContext context);
}
