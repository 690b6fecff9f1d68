package io.quiesce.app.cli.client;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import io.quiesce.core.basics.Durations;
import java.time.Duration;
import java.util.function.Supplier;

/** Paces repeated requests, and waits for a server that restarts. Not thread-safe. */
final class Polling {

    private static final Duration RECONNECT_LIMIT = Duration.ofMinutes(15);
    private static final long SHORTEST_MILLIS = 50;
    private static final long LONGEST_MILLIS = 1000;

    private final Console console;
    private final Duration limit;
    private long pauseMillis = SHORTEST_MILLIS;

    Polling(Console console) {
        this(console, RECONNECT_LIMIT);
    }

    Polling(Console console, Duration limit) {
        this.console = console;
        this.limit = limit;
    }

    /** Each pause is twice as long as the last, up to a second. */
    void pause() {
        try {
            Thread.sleep(pauseMillis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CliException.fault("The command was interrupted.");
        }
        pauseMillis = Math.min(2 * pauseMillis, LONGEST_MILLIS);
    }

    void expectChange() {
        pauseMillis = SHORTEST_MILLIS;
    }

    /** Repeats a request that changes nothing, until the server answers or the limit is reached. */
    <T> T read(Supplier<T> request) {
        long begunNanos = System.nanoTime();
        boolean lost = false;
        while (true) {
            try {
                T answer = request.get();
                if (lost) {
                    console.note("The server is back.");
                }
                return answer;
            } catch (RequestFailedException e) {
                if (!e.isTemporary() || System.nanoTime() - begunNanos > limit.toNanos()) {
                    throw e;
                }
                if (!lost) {
                    console.note(e.getMessage() + "\nTrying again for " + Durations.text(limit) + ".");
                }
                lost = true;
                pause();
            }
        }
    }
}
