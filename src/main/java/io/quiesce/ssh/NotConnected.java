package io.quiesce.ssh;

import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import java.util.concurrent.TimeoutException;

/** Thrown when a command could not be sent. The runner returns the reason to its caller as {@link NotStarted}. */
final class NotConnected extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient NotStarted refusal;

    NotConnected(NotStarted refusal, Throwable cause) {
        super(refusal.why(), cause);
        this.refusal = refusal;
    }

    NotConnected(NotStarted refusal) {
        super(refusal.why());
        this.refusal = refusal;
    }

    /** Whether the connection broke for a reason other than a timeout. An immediate retry may then succeed. */
    boolean isReset() {
        if (reason() != Reason.BROKEN) {
            return false;
        }
        for (Throwable cause = getCause(); cause != null; cause = cause.getCause()) {
            if (cause instanceof TimeoutException) {
                return false;
            }
        }
        return true;
    }

    Reason reason() {
        return refusal.reason();
    }

    NotStarted result() {
        return refusal;
    }
}
