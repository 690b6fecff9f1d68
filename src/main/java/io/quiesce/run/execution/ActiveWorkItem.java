package io.quiesce.run.execution;

import io.quiesce.record.transcript.TranscribingRunner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One work item that this engine is running or has queued for a thread. Cancelled work stays in flight until its thread
 * has noticed and returned.
 */
final class ActiveWorkItem implements Runnable {

    private final String id;
    private final Consumer<ActiveWorkItem> work;
    private boolean cancelled;
    private @Nullable Thread thread;
    private @Nullable TranscribingRunner runner;
    private @Nullable String runId;

    ActiveWorkItem(String id, Consumer<ActiveWorkItem> work) {
        this.id = id;
        this.work = work;
    }

    String id() {
        return id;
    }

    @Override
    public void run() {
        synchronized (this) {
            thread = Thread.currentThread();
        }
        try {
            work.accept(this);
        } finally {
            synchronized (this) {
                thread = null;
                // clear the interrupt, so that it does not hit the thread's next task
                Thread.interrupted();
            }
        }
    }

    /** Records that this engine has claimed the work and sends its commands through this runner. */
    synchronized void begun(String runId, TranscribingRunner runner) {
        this.runId = runId;
        this.runner = runner;
        if (cancelled) {
            runner.cancel();
        }
    }

    /** Whether the work has begun and belongs to this run. */
    synchronized boolean worksFor(String runId) {
        return runId.equals(this.runId);
    }

    synchronized boolean hasBegun() {
        return runId != null;
    }

    /** Blocks further commands and interrupts the thread. */
    synchronized void cancel() {
        cancelled = true;
        if (runner != null) {
            runner.cancel();
        }
        if (thread != null) {
            thread.interrupt();
        }
    }

    synchronized boolean isCancelled() {
        return cancelled;
    }
}
