package io.quiesce.run.step;

import io.quiesce.core.command.CommandRunner;

/** A check that must pass before a step acts on a node, whichever diagram or request led to the step. */
public interface ActGuard {

    /**
     * Wraps the runner of the context, so that it sends a change only after the check has passed. The wrapper may
     * throw {@link StepRefused}. It serves one round of the step.
     */
    CommandRunner guarded(StepContext context, Step step);
}
