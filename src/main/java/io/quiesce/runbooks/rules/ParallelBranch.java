package io.quiesce.runbooks.rules;

import org.jspecify.annotations.Nullable;

/**
 * One of the parallel branches of a run.
 *
 * @param origin the id of the fork, or of the non-interrupting event, that started the branch
 * @param flow the id of the flow out of the fork; null after an event
 */
record ParallelBranch(String origin, @Nullable String flow) {

    boolean isOfEvent() {
        return flow == null;
    }
}
