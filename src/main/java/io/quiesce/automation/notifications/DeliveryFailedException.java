package io.quiesce.automation.notifications;

import java.net.HttpURLConnection;
import java.time.Duration;

/**
 * A notification did not arrive, or may not have. The exception's message says why, but never has a webhook's address.
 */
public final class DeliveryFailedException extends Exception {

    private static final long serialVersionUID = 1L;

    private final Duration retryAfter;
    private final int status;

    /** Takes no cause, because a library's exception may contain the webhook's address. */
    public DeliveryFailedException(String why) {
        this(why, Duration.ZERO);
    }

    DeliveryFailedException(String why, Duration retryAfter) {
        this(why, retryAfter, 0);
    }

    DeliveryFailedException(String why, Duration retryAfter, int status) {
        super(why);
        this.status = status;
        this.retryAfter = retryAfter;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    /** Returns how long the server asked to be left alone; zero if it did not ask. */
    public Duration retryAfter() {
        return retryAfter;
    }

    public boolean isNotFound() {
        return status == HttpURLConnection.HTTP_NOT_FOUND;
    }
}
