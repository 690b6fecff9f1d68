package io.quiesce.core.command;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Function;

/**
 * Runs one function on several nodes in parallel. The concurrency limit applies per call. Slow nodes therefore delay no
 * other caller, as long as the executor has free threads.
 *
 * <p>Interrupting the caller interrupts all of its running tasks.
 */
public final class FanOut {

    private final Executor executor;
    private final int width;

    /** @param width the maximum number of nodes that one call handles at the same time, at least 1 */
    public FanOut(Executor executor, int width) {
        if (width < 1) {
            throw new IllegalArgumentException("the width is %d, expected 1 or more".formatted(width));
        }
        this.executor = executor;
        this.width = width;
    }

    /**
     * Applies {@code work} to each target and waits for all.
     *
     * @return the results in the order of {@code targets}
     * @throws IllegalArgumentException if there is no target: an empty selection never means "all"
     */
    public <R> Map<Target, R> runOnEach(Collection<Target> targets, Function<Target, R> work) {
        if (targets.isEmpty()) {
            throw new IllegalArgumentException("no node was selected; an empty selection is never 'all nodes'");
        }
        Map<Target, FutureTask<R>> tasks = new LinkedHashMap<>();
        targets.forEach(target -> tasks.put(target, new FutureTask<>(() -> work.apply(target))));
        Queue<FutureTask<R>> waiting = new ConcurrentLinkedQueue<>(tasks.values());
        Map<Target, R> results = new LinkedHashMap<>();
        try {
            for (int i = 0; i < Math.min(width, tasks.size()); i++) {
                executor.execute(() -> runUntilEmpty(waiting));
            }
            tasks.forEach((target, task) -> results.put(target, await(task)));
            return results;
        } finally {
            // clear the queue first, so that an interrupted worker cannot pick up the next task
            waiting.clear();
            tasks.values().forEach(task -> task.cancel(true));
        }
    }

    private static <R> R await(FutureTask<R> task) {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (CancellationException) new CancellationException("stopped while waiting for nodes").initCause(e);
        }
    }

    private static <R> void runUntilEmpty(Queue<FutureTask<R>> waiting) {
        for (FutureTask<R> task = waiting.poll(); task != null; task = waiting.poll()) {
            task.run();
        }
    }
}
