package io.quiesce.run.step;

import io.quiesce.core.facts.Surveyed;

/** A step that runs the pre-flight checks and makes the plan of a run. It changes no host, so it is safe to repeat. */
public interface PlanSurvey extends Step {

    /** Returns the type of the plan that this step stores. */
    Class<? extends Surveyed> plan();

    /** Returns the purpose of an active run that this step has planned. */
    default RunPurpose purpose(String runId) {
        return RunPurpose.OTHER;
    }
}
