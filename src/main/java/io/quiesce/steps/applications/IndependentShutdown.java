package io.quiesce.steps.applications;

import io.quiesce.run.step.Run;

/** Says whether each host of a shutdown goes off as soon as its own applications have stopped. */
public interface IndependentShutdown {

    /**
     * True for the {@code hosts} stack during a power failure with the {@code go-on} policy, if the diagram shuts the
     * hosts down directly after stopping their applications.
     */
    boolean appliesTo(Run run);
}
