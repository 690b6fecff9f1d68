package io.quiesce.lab;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/** Runs the lab's background work: now, after a delay at the lab's pace, or again and again. Thread-safe. */
final class LabScheduler implements Executor {

    private final LabOptions options;
    private final ExecutorService threads = Executors.newCachedThreadPool(daemon("lab-stream"));
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(daemon("lab-clock"));

    LabScheduler(LabOptions options) {
        this.options = options;
    }

    LabOptions options() {
        return options;
    }

    @Override
    public void execute(Runnable task) {
        threads.execute(task);
    }

    /** Without a delay, the task runs on the caller's thread. */
    void after(long labMillis, Runnable task) {
        if (labMillis > 0) {
            timer.schedule(() -> execute(task), options.scaledMillis(labMillis), TimeUnit.MILLISECONDS);
        } else {
            task.run();
        }
    }

    /** Repeats a task until the timer stops. The pauses are in real time. */
    void repeat(Runnable task, LongSupplier pauseMillis) {
        timer.schedule(
                () -> {
                    task.run();
                    repeat(task, pauseMillis);
                },
                pauseMillis.getAsLong(),
                TimeUnit.MILLISECONDS);
    }

    void stopTimer() {
        timer.shutdownNow();
    }

    void stopThreads() {
        threads.shutdownNow();
    }

    private static ThreadFactory daemon(String name) {
        AtomicInteger number = new AtomicInteger();
        return task -> {
            Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
            thread.setDaemon(true);
            return thread;
        };
    }
}
