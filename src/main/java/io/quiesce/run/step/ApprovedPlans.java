package io.quiesce.run.step;

import io.quiesce.core.facts.Surveyed;

/** The source of {@link StepContext#approvedPlan}. The gate implements it. */
public interface ApprovedPlans {

    /**
     * Returns the approved plan of a run.
     *
     * @param type the kind of plan that the run has
     * @throws StepRefused if the plan is unapproved, has changed since, or is not for the run's cluster
     */
    <T extends Surveyed> T requireApproved(String runId, Class<T> type);
}
