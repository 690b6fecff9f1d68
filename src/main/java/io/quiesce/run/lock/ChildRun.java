package io.quiesce.run.lock;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A run that a series has started. In the engine it is a root process instance of its own.
 *
 * @param turn a key that is unique among the children of its parent
 * @param definitionId the version of the runbook that the child runs
 * @param planned what was approved for the child; null if it is plan-only
 * @param endedAt null until the run is over and cleaned up
 * @param outcome the id of the run's end; empty while it is active, if it was deleted, and if it is plan-only
 * @param good whether that end has {@code result=good}
 */
public record ChildRun(
        String id,
        String parentId,
        String turn,
        String cluster,
        String definitionId,
        @Nullable PlannedChild planned,
        Instant startedAt,
        @Nullable Instant endedAt,
        String outcome,
        boolean good) {

    public boolean planOnly() {
        return planned == null;
    }
}
