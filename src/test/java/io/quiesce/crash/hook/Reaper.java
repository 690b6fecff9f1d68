package io.quiesce.crash.hook;

import io.quiesce.core.command.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Kills its own process once: at a step with no earlier kill, or at a random time. Thread-safe.
 *
 * <p>Each event is written through to a file before the kill:
 * {@code killed STEP} for each run that was at a step, and {@code died TIME}.
 */
final class Reaper {

    /** The point in a step at which the engine is killed. */
    enum Moment {
        NEVER,
        /** The step has its work row, and has sent nothing. */
        BEFORE,
        /** A command was sent; how it ended is not known to the engine. */
        SENT,
        /** After a delay, within a step or between steps. */
        RANDOM
    }

    private static final long WHILE_THE_HOST_WORKS = 20;

    private final Moment moment;
    private final Path events;
    private final long pauseMillis;
    private final @Nullable Path permit;
    private final Set<String> acting;
    private final Set<String> only;

    private final Map<String, RunPosition> runs = new HashMap<>();
    private final List<String> gathered = new ArrayList<>();
    private final CountDownLatch release = new CountDownLatch(1);
    private boolean waitsForWork;
    private boolean striking;

    /** Where a run is. */
    private static final class RunPosition {
        private final String step;
        private int commands;
        private int firstAct;

        RunPosition(String step) {
            this.step = step;
        }
    }

    /**
     * Reads the system properties {@code crash.moment} and {@code crash.events} (a file). {@code crash.pause} is the
     * milliseconds from the moment to the kill. With {@code RANDOM} it counts from the process start or the first step,
     * as {@code crash.from} says. {@code crash.permit}
     * is a file that a kill requires and consumes. {@code crash.acting} and {@code crash.only} are comma-separated
     * steps, by full name, last part, or first part with its slash.
     */
    static Reaper fromProperties() {
        Reaper reaper = new Reaper();
        if (!reaper.waitsForWork) {
            reaper.strikeLater();
        }
        return reaper;
    }

    private void strikeLater() {
        if (moment == Moment.RANDOM) {
            daemon(() -> {
                pause(pauseMillis);
                strike();
            });
        }
    }

    private Reaper() {
        this.moment = Moment.valueOf(System.getProperty("crash.moment", "NEVER"));
        this.events = Path.of(System.getProperty("crash.events"));
        this.waitsForWork = System.getProperty("crash.from", "start").equals("work");
        this.pauseMillis = Long.getLong("crash.pause", 0);
        String file = System.getProperty("crash.permit", "");
        this.permit = file.isEmpty() ? null : Path.of(file);
        this.acting = names("crash.acting");
        this.only = names("crash.only");
    }

    /** Read anew each time, because another engine may have been killed meanwhile. */
    private Set<String> killedBefore() {
        Set<String> killed = new HashSet<>();
        if (Files.exists(events)) {
            try (Stream<String> lines = Files.lines(events)) {
                lines.filter(line -> line.startsWith("killed "))
                        .map(line -> line.split(" ")[1])
                        .forEach(killed::add);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return killed;
    }

    private static Set<String> names(String property) {
        Set<String> names =
                new HashSet<>(List.of(System.getProperty(property, "").split(",")));
        names.remove("");
        return names;
    }

    private static boolean isNamed(Set<String> names, String step) {
        return names.contains(step)
                || names.contains(step.substring(step.lastIndexOf('/') + 1))
                || names.contains(step.substring(0, step.indexOf('/') + 1));
    }

    /** A run is at a step, named {@code RUNBOOK/PROCESS/STEP}. */
    void begins(String run, String step) {
        synchronized (this) {
            RunPosition position = runs.get(run);
            if (position == null || !position.step.equals(step)) {
                runs.put(run, new RunPosition(step));
            }
            if (waitsForWork) {
                waitsForWork = false;
                strikeLater();
            }
        }
        if (moment == Moment.BEFORE) {
            reached(step);
        }
    }

    /** A delegate has run, but its transaction is not committed. */
    void inTheMiddle(String step) {
        if (moment == Moment.SENT) {
            reached(step);
        }
    }

    void ended(String run, String step) {
        RunPosition position;
        synchronized (this) {
            position = runs.remove(run);
        }
        if (position != null && position.commands == 0) {
            inTheMiddle(step);
        }
    }

    void sends(String run, Command.Kind kind) {
        String step = countCommand(run, kind);
        if (moment == Moment.SENT && step != null) {
            reached(step);
        }
    }

    /** Counts a command and returns {@link #stepUnlessSpared}. */
    private synchronized @Nullable String countCommand(String run, Command.Kind kind) {
        RunPosition position = runs.get(run);
        if (position == null) {
            return null;
        }
        position.commands++;
        if (position.firstAct == 0 && kind != Command.Kind.READ) {
            position.firstAct = position.commands;
        }
        return stepUnlessSpared(run);
    }

    /** Null if the run is at no step, or if its step is spared until it acts. */
    private synchronized @Nullable String stepUnlessSpared(String run) {
        RunPosition position = runs.get(run);
        return position != null && (position.firstAct > 0 || !isNamed(acting, position.step)) ? position.step : null;
    }

    /** If the engine is to be killed at this step, blocks until the kill or shortly before it. */
    private void reached(String step) {
        while (isDue(step)) {
            if (gather(step)) {
                awaitRelease();
                return;
            }
            pause(WHILE_THE_HOST_WORKS);
        }
    }

    private synchronized boolean isDue(String step) {
        return !striking
                && (only.isEmpty() || isNamed(only, step))
                && !gathered.contains(step)
                && !killedBefore().contains(step);
    }

    /** Returns false while there is no permit. The step then waits, or it would pass while another engine starts. */
    private synchronized boolean gather(String step) {
        if (!isDue(step)) {
            return false;
        }
        if (gathered.isEmpty()) {
            if (!permitted()) {
                return false;
            }
            daemon(this::strike);
        }
        return gathered.add(step);
    }

    private void awaitRelease() {
        try {
            release.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean permitted() {
        if (permit == null) {
            return true;
        }
        try {
            Files.delete(permit);
            return true;
        } catch (NoSuchFileException taken) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void strike() {
        if (moment == Moment.RANDOM) {
            while (!permitted()) {
                pause(WHILE_THE_HOST_WORKS);
            }
        }
        synchronized (this) {
            striking = true;
            if (moment == Moment.RANDOM) {
                runs.values().forEach(position -> gathered.add(position.step));
            }
            gathered.forEach(step -> write("killed " + step));
            write("died " + Instant.now());
        }
        if (moment != Moment.RANDOM) {
            long afterMillis = moment == Moment.SENT ? WHILE_THE_HOST_WORKS + pauseMillis : pauseMillis;
            if (afterMillis > 0) {
                release.countDown();
                pause(afterMillis);
            }
        }
        die();
    }

    private static void pause(long millis) {
        long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (System.nanoTime() < until) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
    }

    private static void daemon(Runnable task) {
        Thread thread = new Thread(task, "reaper");
        thread.setDaemon(true);
        thread.start();
    }

    private static void die() {
        try {
            new ProcessBuilder(
                            "kill", "-9", Long.toString(ProcessHandle.current().pid()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(String line) {
        try (FileChannel file = FileChannel.open(
                events, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            file.write(ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8)));
            file.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
