package io.quiesce.ssh;

import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Thrown when a command could not be sent. The runner returns the reason to its caller as {@link NotStarted}. */
final class NotConnected extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient NotStarted refusal;

    NotConnected(Reason reason, String why, @Nullable Throwable cause) {
        super(why, cause);
        this.refusal = new NotStarted(reason, why);
    }

    /** Whether the connection broke for a reason other than a timeout. An immediate retry may then succeed. */
    boolean isReset() {
        return reason() == Reason.BROKEN && ConnectFailures.causes(this).noneMatch(TimeoutException.class::isInstance);
    }

    Reason reason() {
        return refusal.reason();
    }

    NotStarted result() {
        return refusal;
    }
}
