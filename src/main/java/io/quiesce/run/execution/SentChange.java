package io.quiesce.run.execution;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import java.time.Duration;

/**
 * A change that a step has sent to a node, as last polled.
 *
 * @param isOwn whether this try of the step sent it, rather than an earlier try
 * @param waited how long this try has waited for it
 */
public record SentChange(CommandResult result, boolean isOwn, Duration waited) {

    /** Also true while the node cannot be asked. */
    public boolean mayStillRun() {
        return !HeldJobs.hasEnded(result);
    }

    /** Whether it ended without an exit code, because it was killed or its node rebooted. */
    public boolean isLost() {
        return !mayStillRun() && !(result instanceof Exited);
    }

    public boolean hasSucceeded() {
        return result instanceof Exited exited && exited.ok();
    }

    /** Whether it has ended without success, or was never started. */
    public boolean hasFailed() {
        return !hasSucceeded() && (!mayStillRun() || (result instanceof CommandResult.NotStarted && waited.isZero()));
    }

    /** Whether to use this result. A failed copy of an earlier try does not count, so the change is sent again. */
    public boolean counts() {
        return isOwn || mayStillRun() || hasSucceeded();
    }
}
