package io.quiesce.run.step;

import io.quiesce.core.facts.PreflightResult;

/** A step that runs the pre-flight checks and makes the plan of a run. It changes no host, so it is safe to repeat. */
public interface PreflightStep extends Step {

    /** Returns the type of the plan that this step stores. */
    Class<? extends PreflightResult> planType();

    /** Returns the purpose of an active run that this step has planned. */
    default RunPurpose purpose(String runId) {
        return RunPurpose.OTHER;
    }
}
