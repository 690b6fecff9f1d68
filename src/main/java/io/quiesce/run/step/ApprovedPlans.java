package io.quiesce.run.step;

import io.quiesce.core.facts.PreflightResult;

/** The source of {@link StepContext#approvedPlan}. The gate implements it. */
public interface ApprovedPlans {

    /**
     * Returns the approved plan of a run.
     *
     * @param type the kind of plan that the run has
     * @throws StepRefusedException if the plan is unapproved, has changed since, or is not for the run's cluster
     */
    <T extends PreflightResult> T requireApproved(String runId, Class<T> type);
}
