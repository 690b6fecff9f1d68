package io.quiesce.ssh;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * The timeouts and limits of SSH connections. {@link #DEFAULTS} suits two cores and a thousand nodes.
 *
 * <p>A silent peer must be detected within 30 s, in any phase. The constructor rejects settings that take longer.
 *
 * @param outputCapBytes how many bytes of each stream are kept, 1 KiB to 64 MiB; length and hash cover the whole
 *     stream. The default holds a list of 100,000 volumes. Beyond 1 MiB, all streams share one {@link Room}
 * @param connectsAtOnce how many connections may be opened at the same time, 1 to 1000; about 8 per core
 * @param channelsPerConnection how many commands share one connection, 1 to 10; a server's own limit is 10 by default
 * @param idleClose how long an unused connection is kept
 * @param banner how long a server may be silent after it accepted the connection
 * @param keyExchange how long the key exchange may take
 * @param login how long the login may take
 * @param reply how long a server may take to answer a request on an open connection
 * @param keepAliveInterval the time between keep-alive requests to a silent server, in whole seconds
 * @param keepAliveCount how many keep-alive requests may stay unanswered before the connection is dropped
 * @param close how long closing may take
 */
public record SshSettings(
        int outputCapBytes,
        int connectsAtOnce,
        int channelsPerConnection,
        Duration idleClose,
        Duration banner,
        Duration keyExchange,
        Duration login,
        Duration reply,
        Duration keepAliveInterval,
        int keepAliveCount,
        Duration close) {

    /** The maximum number of bytes kept of each stream of an act. */
    static final int OF_AN_ACT_BYTES = 1 << 20;

    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(30);

    public static final SshSettings DEFAULTS = new SshSettings(
            16 << 20,
            8 * Runtime.getRuntime().availableProcessors(),
            8,
            Duration.ofSeconds(90),
            Duration.ofSeconds(10),
            Duration.ofSeconds(10),
            Duration.ofSeconds(15),
            Duration.ofSeconds(10),
            Duration.ofSeconds(5),
            4,
            Duration.ofSeconds(2));

    public SshSettings {
        within("output cap in bytes", outputCapBytes, 1 << 10, 64 << 20);
        within("connects at once", connectsAtOnce, 1, 1000);
        within("channels per connection", channelsPerConnection, 1, 10);
        within("keep-alive count", keepAliveCount, 1, 100);
        positive("idle close", idleClose);
        positive("banner time-out", banner);
        positive("key exchange time-out", keyExchange);
        positive("login time-out", login);
        positive("reply time-out", reply);
        positive("close time-out", close);
        if (keepAliveInterval.toSeconds() < 1) {
            throw new IllegalArgumentException(
                    "keep-alive interval is %s, expected at least a second".formatted(keepAliveInterval));
        }
        noticed("on an open connection", untilMissed(keepAliveInterval, keepAliveCount));
        // a command that finds the open connection dead opens another
        noticed("before the command", reply.plus(longest(banner, keyExchange, login)));
    }

    /** Returns the longest silence before an open connection is dropped. */
    Duration untilMissed() {
        return untilMissed(keepAliveInterval, keepAliveCount);
    }

    /** Adds one interval, because the peer may fall silent just after it has answered a keep-alive request. */
    private static Duration untilMissed(Duration interval, int count) {
        return interval.multipliedBy(count + 1L);
    }

    private static Duration longest(Duration... durations) {
        return Collections.max(List.of(durations));
    }

    private static void noticed(String where, Duration after) {
        if (after.compareTo(LONGEST_SILENCE) > 0) {
            throw new IllegalArgumentException(
                    "a peer that is silent %s would be given up after %s, expected %s at most"
                            .formatted(where, after, LONGEST_SILENCE));
        }
    }

    /** Returns the overall timeout from the TCP connect to the end of the login. */
    Duration untilLoggedIn(Duration connect) {
        return connect.plus(banner).plus(keyExchange).plus(login);
    }

    private static void within(String what, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException("%s is %d, expected %d to %d".formatted(what, value, least, most));
        }
    }

    private static void positive(String what, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException("%s is %s, expected more than zero".formatted(what, value));
        }
    }
}
