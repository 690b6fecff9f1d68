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
}
