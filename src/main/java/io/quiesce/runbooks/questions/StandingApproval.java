package io.quiesce.runbooks.questions;

import java.util.Optional;

/**
 * An approval that a person gave before the run made its plan. Examples are the approval of a parent series, and an
 * approval in advance for a power failure. Each implementation decides which plans it covers.
 */
public interface StandingApproval {

    /** Returns empty unless the run's current plan is covered. Runs in the transaction that reaches the approval. */
    Optional<Grant> covering(String runId);

    /** Whether this person and another have approved the run or its parent together, whoever has started it. */
    default boolean isOfTwoPeople(String runId, String person) {
        return false;
    }

    /**
     * @param person who gave the approval
     * @param comment what the record says about it
     */
    record Grant(String person, String comment) {}
}
