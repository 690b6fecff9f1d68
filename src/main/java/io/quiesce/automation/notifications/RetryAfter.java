package io.quiesce.automation.notifications;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;

/** Parses the header {@code Retry-After}, which holds seconds or a date (RFC 9110, section 10.2.3). */
final class RetryAfter {

    /** A mistaken server must not silence its channel for days. */
    static final Duration MAX = Duration.ofHours(1);

    private RetryAfter() {}

    /** Returns the requested pause, between zero and {@link #MAX}; zero if the value is malformed. */
    static Duration parse(String value, Instant now) {
        BigInteger max = BigInteger.valueOf(MAX.toSeconds());
        return Duration.ofSeconds(
                seconds(value.strip(), now).max(BigInteger.ZERO).min(max).longValue());
    }

    private static BigInteger seconds(String value, Instant now) {
        if (value.matches("[0-9]+")) {
            return new BigInteger(value);
        }
        try {
            Instant until = DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
            return BigInteger.valueOf(until.getEpochSecond() - now.getEpochSecond());
        } catch (DateTimeParseException malformed) {
            return BigInteger.ZERO;
        }
    }
}
