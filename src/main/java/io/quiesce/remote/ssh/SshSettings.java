package io.quiesce.remote.ssh;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The timeouts and limits of SSH connections. The product always uses {@link #DEFAULTS}, which suits two cores and a
 * thousand nodes. Tests use smaller values.
 *
 * <p>A silent peer must be detected within 30 s, in any phase. The constructor rejects settings that take longer.
 *
 * @param outputCapBytes how many bytes of each stream are kept, 1 KiB to 64 MiB; length and hash cover the whole
 *     stream. The default holds a list of 100,000 volumes. Beyond 1 MiB, all streams share one {@link OutputBudget}
 * @param connectsAtOnce how many connections may be opened at the same time, 1 to 1000; about 8 per core
 * @param idleClose how long an unused connection is kept
 * @param timeouts how long a server may take in each phase
 * @param keepAliveInterval the time between keep-alive requests to a silent server, in whole seconds
 * @param keepAliveCount how many keep-alive requests may stay unanswered before the connection is dropped
 */
public record SshSettings(
        int outputCapBytes,
        int connectsAtOnce,
        Duration idleClose,
        PhaseTimeouts timeouts,
        Duration keepAliveInterval,
        int keepAliveCount) {

    /** The maximum number of bytes kept of each stream of a job. */
    static final int JOB_OUTPUT_CAP_BYTES = 1 << 20;

    /** How many commands share one connection. A server's own limit is 10 by default. */
    static final int CHANNELS_PER_CONNECTION = 8;

    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);
    private static final int OUTPUT_CAP_BYTES = 16 << 20;
    private static final int CONNECTS_AT_ONCE = 8 * Runtime.getRuntime().availableProcessors();
    private static final Duration IDLE_CLOSE = Duration.ofSeconds(90);
    private static final Duration KEEP_ALIVE_INTERVAL = Duration.ofSeconds(5);
    private static final int KEEP_ALIVE_COUNT = 4;

    public static final SshSettings DEFAULTS = new SshSettings(
            OUTPUT_CAP_BYTES,
            CONNECTS_AT_ONCE,
            IDLE_CLOSE,
            PhaseTimeouts.DEFAULTS,
            KEEP_ALIVE_INTERVAL,
            KEEP_ALIVE_COUNT);

    /**
     * @param banner how long a server may be silent after it accepted the connection
     * @param reply how long a server may take to answer a request on an open connection
     */
    public record PhaseTimeouts(Duration banner, Duration keyExchange, Duration login, Duration reply) {
        static final Duration BANNER = Duration.ofSeconds(10);
        static final Duration KEY_EXCHANGE = Duration.ofSeconds(10);
        static final Duration LOGIN = Duration.ofSeconds(15);
        static final Duration REPLY = Duration.ofSeconds(10);
        static final PhaseTimeouts DEFAULTS = new PhaseTimeouts(BANNER, KEY_EXCHANGE, LOGIN, REPLY);

        /** Returns the overall timeout from the TCP connect to the end of the login. */
        Duration untilLoggedIn(Duration connect) {
            return connect.plus(banner).plus(keyExchange).plus(login);
        }

        /**
         * The longest wait for a silent server: first on the pooled connection, then in one phase of opening a new one.
         */
        Duration longestSilence() {
            return reply.plus(Collections.max(List.of(banner, keyExchange, login)));
        }
    }

    public SshSettings {
        requireInRange("output cap in bytes", outputCapBytes, 1 << 10, 64 << 20);
        requireInRange("connects at once", connectsAtOnce, 1, 1000);
        requireInRange("keep-alive count", keepAliveCount, 1, 100);
        requirePositive("idle close", idleClose);
        requirePositive("banner time-out", timeouts.banner());
        requirePositive("key exchange time-out", timeouts.keyExchange());
        requirePositive("login time-out", timeouts.login());
        requirePositive("reply time-out", timeouts.reply());
        if (keepAliveInterval.toSeconds() < 1) {
            throw new IllegalArgumentException(
                    "keep-alive interval is %s, expected at least a second".formatted(keepAliveInterval));
        }
        requireNoticedInTime("on an open connection", keepAliveTimeout(keepAliveInterval, keepAliveCount));
        requireNoticedInTime("before the command", timeouts.longestSilence());
    }

    /** Returns the longest silence before an open connection is dropped. */
    Duration keepAliveTimeout() {
        return keepAliveTimeout(keepAliveInterval, keepAliveCount);
    }

    /** Adds one interval, because the peer may fall silent just after it has answered a keep-alive request. */
    private static Duration keepAliveTimeout(Duration interval, int count) {
        return interval.multipliedBy(count + 1L);
    }

    private static void requireNoticedInTime(String where, Duration after) {
        if (after.compareTo(MAX_SILENCE) > 0) {
            throw new IllegalArgumentException(
                    "a peer that is silent %s would be given up after %s, expected %s at most"
                            .formatted(where, after, MAX_SILENCE));
        }
    }

    private static void requireInRange(String what, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("%s is %d, expected %d to %d".formatted(what, value, min, max));
        }
    }

    private static void requirePositive(String what, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException("%s is %s, expected more than zero".formatted(what, value));
        }
    }
}
