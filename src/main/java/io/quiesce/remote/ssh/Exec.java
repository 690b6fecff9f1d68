package io.quiesce.remote.ssh;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.Signal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One exec request on its own channel, and the reply. The command counts as sent once this object exists.
 *
 * <p>Both streams are read while the command runs, because a full stream blocks the other. After the exit status the
 * streams only have to go quiet, not to end. A background child may hold them open forever.
 */
final class Exec implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Exec.class);
    private static final long POLL_MILLIS = 20;
    // After the exit status, streams that stay open count as fully read once they have been silent for this long. At 64
    // KiB/s a single packet takes half a second.
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final EndpointPool pool;
    private final Session session;
    private final Executor background;
    private final Object progress = new Object();
    private final Session.@Nullable Command command;
    private final @Nullable StreamTally out;
    private final @Nullable StreamTally err;
    private final @Nullable String failure;
    private boolean interrupted;
    private boolean closed;
    private long lastLength = -1;
    private long quietSince;

    Exec(EndpointPool pool, Session session, ExecRequest request, OutputBudget budget, Executor background) {
        this.pool = pool;
        this.session = session;
        this.background = background;
        Session.@Nullable Command sent = null;
        @Nullable String why = null;
        try {
            sent = session.exec(request.line());
        } catch (SSHException e) {
            why = ConnectFailures.message(e);
            interrupted = ConnectFailures.isInterrupt(e);
        }
        command = sent;
        failure = why;
        if (sent == null) {
            out = null;
            err = null;
        } else {
            out = new StreamTally(
                    sent.getInputStream(), request.cap(), budget, request.startMarker(), this::progressed);
            err = new StreamTally(
                    sent.getErrorStream(), request.cap(), budget, request.startMarker(), this::progressed);
            background.execute(out);
            background.execute(err);
            feed(sent.getOutputStream(), request.input().getBytes(StandardCharsets.UTF_8));
        }
    }

    private void feed(OutputStream stdin, byte[] input) {
        if (input.length == 0) {
            write(stdin, input);
        } else {
            background.execute(() -> write(stdin, input));
        }
    }

    private static void write(OutputStream stdin, byte[] input) {
        try (stdin) {
            stdin.write(input);
        } catch (IOException e) {
            log.debug("a command did not read all of its input: {}", ConnectFailures.message(e));
        }
    }

    private void progressed() {
        synchronized (progress) {
            progress.notifyAll();
        }
    }

    /**
     * Waits for the end.
     *
     * @param deadline in the scale of {@link System#nanoTime}
     */
    ExecEnding await(long deadline) throws InterruptedException {
        if (interrupted || Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (command == null || out == null || err == null) {
            return new ExecEnding.ChannelBroken(String.valueOf(failure));
        }
        return poll(command, out, err, deadline);
    }

    private ExecEnding poll(Session.Command running, StreamTally stdout, StreamTally stderr, long deadline)
            throws InterruptedException {
        while (true) {
            long now = System.nanoTime();
            boolean streamsEnded = stdout.ended() && stderr.ended();
            if (streamsEnded && (hasExited(running) || !running.isOpen())) {
                return ending(running, stdout, stderr);
            }
            if (hasExited(running)) {
                long length = stdout.length() + stderr.length();
                if (length != lastLength) {
                    lastLength = length;
                    quietSince = now;
                } else if (now - quietSince > QUIET_NANOS) {
                    return ending(running, stdout, stderr);
                }
            }
            if (now >= deadline) {
                return new ExecEnding.Running();
            }
            pause(running, streamsEnded, Math.min(POLL_MILLIS, 1 + TimeUnit.NANOSECONDS.toMillis(deadline - now)));
        }
    }

    private void pause(Session.Command running, boolean streamsEnded, long millis) throws InterruptedException {
        if (streamsEnded) {
            // only the status is missing: it arrives with the close
            try {
                running.join(millis, TimeUnit.MILLISECONDS);
            } catch (ConnectionException e) {
                ConnectFailures.throwIfInterrupt(e);
            }
        } else {
            synchronized (progress) {
                progress.wait(millis);
            }
        }
    }

    private static boolean hasExited(Session.Command command) {
        return command.getExitStatus() != null || command.getExitSignal() != null;
    }

    private static ExecEnding ending(Session.Command command, StreamTally out, StreamTally err) {
        IOException cut = out.failure() != null ? out.failure() : err.failure();
        if (cut != null) {
            return new ExecEnding.ChannelBroken(ConnectFailures.message(cut));
        }
        Signal signal = command.getExitSignal();
        Integer status = command.getExitStatus();
        if (signal != null) {
            return new ExecEnding.ExitReceived(128 + number(signal));
        }
        return status == null
                ? new ExecEnding.ChannelBroken("it ended without an exit status")
                : new ExecEnding.ExitReceived(status);
    }

    private static int number(Signal signal) {
        return switch (signal) {
            case HUP -> 1;
            case INT -> 2;
            case QUIT -> 3;
            case ILL -> 4;
            case ABRT -> 6;
            case FPE -> 8;
            case KILL -> 9;
            case USR1 -> 10;
            case SEGV -> 11;
            case USR2 -> 12;
            case PIPE -> 13;
            case ALRM -> 14;
            case TERM -> 15;
            case UNKNOWN -> 127;
        };
    }

    /** Returns the standard output so far; null if the exec request failed. */
    @Nullable
    StreamTally out() {
        return out;
    }

    /** Returns the standard error so far; null if the exec request failed. */
    @Nullable
    StreamTally err() {
        return err;
    }

    /** Gives the channel back; this does not end the command. Closing twice does nothing. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (out != null && err != null) {
            out.release();
            err.release();
        }
        giveBack(pool, session, background);
    }

    /** Closes a channel that is not needed any more. */
    static void giveBack(EndpointPool pool, Session session, Executor background) {
        if (!session.isOpen()) {
            pool.release(session);
            return;
        }
        background.execute(() -> {
            try {
                Connector.closeQuietly(session);
            } finally {
                pool.release(session);
            }
        });
    }
}
