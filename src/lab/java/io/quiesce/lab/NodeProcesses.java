package io.quiesce.lab;

import io.quiesce.lab.state.LabException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The processes that belong to a node, known by {@code LAB_NODE_DIR} in their environment. */
final class NodeProcesses {

    private static final int ROUNDS = 5;
    private static final long PROGRAM_SECONDS = 60;

    /** The grace period before a kill. Inferred: real systems wait 10 s or more, but lab processes end sooner. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private NodeProcesses() {}

    /** Runs a program in the node's environment and waits for its end. Discards the output and the exit code. */
    static void run(Path home, Map<String, String> environment, String... line) {
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            if (!process.waitFor(PROGRAM_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new LabException("cannot run " + line[0], e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LabException("interrupted while waiting for " + line[0]);
        }
    }

    /** Ends the node's processes as a system shutdown does: SIGTERM first, then SIGKILL after a grace period. */
    static void endAll(Path nodeDirectory) {
        long asked = System.nanoTime();
        long left = applyToProcesses(nodeDirectory, ProcessHandle::destroy);
        while (left > 0 && System.nanoTime() - asked < GRACE.toNanos()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            left = applyToProcesses(nodeDirectory, ProcessHandle::isAlive);
        }
        killAll(nodeDirectory);
    }

    /** Kills the node's processes, in several rounds to catch those that were started meanwhile. */
    static void killAll(Path nodeDirectory) {
        for (int round = 0; round < ROUNDS; round++) {
            if (applyToProcesses(nodeDirectory, ProcessHandle::destroyForcibly) == 0) {
                return;
            }
        }
    }

    /** Applies {@code action} to each process of the node, and counts the processes for which it returns true. */
    private static long applyToProcesses(Path nodeDirectory, Predicate<ProcessHandle> action) {
        String mark = "LAB_NODE_DIR=" + nodeDirectory;
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            return processes
                    .map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.chars().allMatch(Character::isDigit))
                    .filter(pid -> belongs(pid, mark))
                    .map(pid -> ProcessHandle.of(Long.parseLong(pid)))
                    .flatMap(Optional::stream)
                    .filter(action)
                    .count();
        } catch (IOException e) {
            throw new LabException("cannot list processes", e);
        }
    }

    private static boolean belongs(String pid, String mark) {
        try {
            String environment = Files.readString(Path.of("/proc", pid, "environ"), StandardCharsets.ISO_8859_1);
            return Stream.of(environment.split("\0")).anyMatch(mark::equals);
        } catch (IOException endedOrForeign) {
            return false;
        }
    }
}
