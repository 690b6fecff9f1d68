package io.quiesce.run.plan;

import java.util.Optional;

/** Adds the results of a run's checks to its plan, wherever the checks stand before the approval. */
@FunctionalInterface
public interface PlanCompletion {

    /**
     * Returns the new view; empty if the run has no unapproved plan, or no check. Works in the caller's transaction.
     */
    Optional<StoredView> complete(String runId);
}
