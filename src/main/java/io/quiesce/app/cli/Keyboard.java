package io.quiesce.app.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The lines that a person types. A read from a terminal cannot be cancelled, so it runs on a thread of its own. */
final class Keyboard {

    private final BufferedReader lines;

    /** A read that its caller stopped waiting for. The next caller gets its line. */
    private @Nullable FutureTask<Optional<String>> pending;

    private boolean ended;

    Keyboard(InputStream in) {
        lines = new BufferedReader(new InputStreamReader(in, UTF_8));
    }

    boolean hasEnded() {
        return ended;
    }

    void dropTypedLines() {
        if (pending != null && !pending.isDone()) {
            return;
        }
        pending = null;
        try {
            while (lines.ready() && lines.read() >= 0) {
                // dropped
            }
        } catch (IOException terminalGone) {
            ended = true;
        }
    }

    /** Returns empty if the input ends, or once the line is no longer wanted. */
    Optional<String> nextLine(BooleanSupplier wanted) {
        FutureTask<Optional<String>> read = pending == null ? startRead() : pending;
        pending = read;
        do {
            try {
                Optional<String> line = read.get(1, TimeUnit.SECONDS);
                pending = null;
                ended = line.isEmpty();
                return line;
            } catch (TimeoutException stillThinking) {
                // ask whether to go on waiting
            } catch (ExecutionException terminalGone) {
                ended = true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                ended = true;
            }
        } while (!ended && wanted.getAsBoolean());
        return Optional.empty();
    }

    private FutureTask<Optional<String>> startRead() {
        FutureTask<Optional<String>> read = new FutureTask<>(() -> Optional.ofNullable(lines.readLine()));
        Thread thread = new Thread(read, "keyboard");
        thread.setDaemon(true);
        thread.start();
        return read;
    }
}
