package io.quiesce.work;

import io.quiesce.command.CommandRunner;

/** A check that must pass before a step acts on a node, whichever diagram or request led to the step. */
public interface ActGuard {

    /**
     * Wraps a runner so that it sends an act only after the check has passed. Reads are not checked.
     *
     * @param rootId the run that the step belongs to
     */
    CommandRunner guarded(String rootId, CommandRunner runner);

    /** Wraps the runner of the assignment for one execution of a step. */
    default CommandRunner guarded(Assignment assignment, Step step) {
        return guarded(assignment.rootId(), assignment.runner());
    }
}
