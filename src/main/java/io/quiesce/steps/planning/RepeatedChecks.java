package io.quiesce.steps.planning;

import io.quiesce.run.step.Run;

/** Repeats the pre-flight checks that a run's diagram defines. */
@FunctionalInterface
public interface RepeatedChecks {

    /** Runs those checks again that the run has made, and stores their new results. */
    void repeat(Run run);
}
