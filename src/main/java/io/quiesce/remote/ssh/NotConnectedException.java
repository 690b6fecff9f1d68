package io.quiesce.remote.ssh;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Thrown when a command could not be sent. The runner returns the reason to its caller as {@link NotStarted}. */
final class NotConnectedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient NotStarted refusal;
    private final transient Optional<HostKeyScan.Unknown> unknownKey;

    NotConnectedException(Reason reason, String why, @Nullable Throwable cause) {
        this(new NotStarted(reason, why), Optional.empty(), cause);
    }

    NotConnectedException(NotStarted refusal, Optional<HostKeyScan.Unknown> unknownKey, @Nullable Throwable cause) {
        super(refusal.why(), cause);
        this.refusal = refusal;
        this.unknownKey = unknownKey;
    }

    /** Whether the connection broke for a reason other than a timeout. An immediate retry may then succeed. */
    boolean isReset() {
        return (reason() == Reason.BROKEN || reason() == Reason.THROTTLED)
                && ConnectFailures.causes(this).noneMatch(TimeoutException.class::isInstance);
    }

    Reason reason() {
        return refusal.reason();
    }

    HostKeyScan asScan() {
        return unknownKey.isPresent() ? unknownKey.get() : new HostKeyScan.Failed(refusal);
    }

    NotStarted result() {
        return refusal;
    }
}
