package io.quiesce.steps.support;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.StepContext;
import java.util.Collection;
import java.util.Optional;

/**
 * The question "May these nodes go now?". A step asks it just before it takes nodes out of service, and again on each
 * retry, so no diagram can leave it out. Thread-safe.
 */
public interface MayStop {

    /**
     * Asks the hosts whether the cluster can spare the nodes.
     *
     * @param step the display name of the asking step
     * @return empty if they may go, or if there are none. Otherwise the outcome that the step must return without
     *     sending its change: another round for a while, and then a failure
     */
    Optional<Outcome> ask(StepContext context, String step, Collection<Target> going);
}
