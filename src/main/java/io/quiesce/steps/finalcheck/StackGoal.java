package io.quiesce.steps.finalcheck;

import io.quiesce.run.lock.ClusterLock;
import java.util.Optional;

/** What a run of a stack in Java must have achieved to be done, beyond the power state of its nodes. */
public interface StackGoal {

    /** Returns a clause that says what the run has not achieved. Asks no host. Empty for other stacks' runbooks. */
    Optional<String> findUnmet(ClusterLock lock);
}
