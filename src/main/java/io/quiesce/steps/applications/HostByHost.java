package io.quiesce.steps.applications;

import io.quiesce.run.step.StepContext;

/** Says whether each host of a shutdown goes off as soon as its own applications have stopped. */
public interface HostByHost {

    /** True for plain hosts on battery with go-on, if the diagram powers them off right after stopping their applications. */
    boolean appliesTo(StepContext context);
}
