package io.quiesce.remote.power;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import java.time.Duration;

/**
 * A failed request to a BMC. The result tells whether the request may still have taken effect. The message is shown to
 * the operator: one clause without a full stop. Never leaves the package.
 */
final class PowerRequestException extends Exception {

    private static final long serialVersionUID = 1L;
    private static final int REFUSED = 1;
    private static final int LOGIN_REFUSED = 2;

    private final transient CommandResult result;

    private PowerRequestException(String why, CommandResult result) {
        super(why);
        this.result = result;
    }

    /** The BMC was not reached, or not asked. */
    static PowerRequestException notSent(Reason reason, String why) {
        return new PowerRequestException(why, new NotStarted(reason, why));
    }

    /** Not sent, because this engine stalled or lost the database, and another engine may have taken over. */
    static PowerRequestException overtaken() {
        return notSent(Reason.BROKEN, "not sent, since this server stalled or cannot reach its database");
    }

    /** The BMC answered and did nothing, or the server that answered cannot be trusted as the BMC. */
    static PowerRequestException refused(String why) {
        return new PowerRequestException(why, new Exited(REFUSED, Output.EMPTY, Output.of(why)));
    }

    /** The BMC refused the login, and did nothing. */
    static PowerRequestException loginRefused(String why) {
        return new PowerRequestException(why, new Exited(LOGIN_REFUSED, Output.EMPTY, Output.of(why)));
    }

    /** Whether the login failed: the BMC or the management host refused it, or the password is unavailable. */
    static boolean isLoginRefused(CommandResult result) {
        return (result instanceof Exited exited && exited.code() == LOGIN_REFUSED)
                || (result instanceof NotStarted notStarted && notStarted.reason() == Reason.LOGIN_REFUSED);
    }

    /** There was no answer in time. */
    static PowerRequestException timedOut(Duration after, String why) {
        return new PowerRequestException(why, new TimedOut(after, Output.EMPTY, Output.of(why), -1));
    }

    /** The effect is unknown: the connection broke, or the response was not understood. */
    static PowerRequestException unclear(String why) {
        return new PowerRequestException(why, new ConnectionLost(why, Output.EMPTY, Output.EMPTY));
    }

    /**
     * Converts the failure of a query that precedes a change. The change was not sent, so its effect is not in doubt.
     */
    PowerRequestException asNotSent() {
        String why = String.valueOf(getMessage());
        if (result instanceof TimedOut) {
            boolean stopped = Thread.currentThread().isInterrupted();
            return notSent(stopped ? Reason.CANCELLED : Reason.UNREACHABLE, why);
        }
        return result instanceof ConnectionLost ? notSent(Reason.BROKEN, why) : this;
    }

    CommandResult result() {
        return result;
    }
}
