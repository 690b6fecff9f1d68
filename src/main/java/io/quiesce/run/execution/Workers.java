package io.quiesce.run.execution;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.run.execution.ScheduledTasks.Chore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** The threads that run steps, and the poll that finds work for them. Thread-safe. */
@Component
final class Workers implements SmartLifecycle {

    private static final Logger log = LoggerFactory.getLogger(Workers.class);
    private static final int DUE_AT_ONCE = 200;

    /** How long a stopping engine waits for its interrupted threads. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);

    private final WorkRows rows;
    private final ActiveWork activeWork;
    private final StepRunner runner;
    private final Tokens tokens;
    private final ScheduledTasks scheduledTasks;
    private final ExecutorService threads;

    /**
     * The latest timer of each postponed work item. Work that was woken early has an older one, which must not count.
     */
    private final Map<String, Object> timers = new ConcurrentHashMap<>();

    private volatile boolean ready;
    private volatile boolean stopping;

    Workers(
            WorkRows rows,
            ActiveWork activeWork,
            StepRunner runner,
            Tokens tokens,
            ScheduledTasks scheduledTasks,
            WorkSettings settings) {
        this.rows = rows;
        this.activeWork = activeWork;
        this.runner = runner;
        this.tokens = tokens;
        this.scheduledTasks = scheduledTasks;
        this.threads = Executors.newFixedThreadPool(settings.steps(), DaemonThreads.named("work"));
    }

    /** Until this is called, all work stays in the table. */
    void acceptWork() {
        ready = true;
    }

    /** Hands the work to a thread, unless it is in flight already. */
    void submit(String id) {
        if (!ready || stopping) {
            return;
        }
        ActiveWorkItem activeWorkItem = new ActiveWorkItem(id, this::work);
        if (activeWork.add(activeWorkItem)) {
            try {
                threads.execute(activeWorkItem);
            } catch (RejectedExecutionException closing) {
                activeWork.remove(id);
                log.debug("work {} is left for the next start", id);
            }
        }
    }

    private void work(ActiveWorkItem activeWorkItem) {
        String id = activeWorkItem.id();
        try {
            if (activeWork.claim(id)) {
                rows.find(id).ifPresent(item -> run(activeWorkItem, item));
            }
        } catch (RuntimeException e) {
            // the row is unchanged, and the next poll finds it again
            log.warn(
                    "work {} was interrupted by the database and will be retried: {}", id, DatabaseTrouble.describe(e));
        } finally {
            activeWork.remove(id);
            if (activeWorkItem.isCancelled()) {
                pollAtOnce();
            }
        }
    }

    private void run(ActiveWorkItem activeWorkItem, WorkItem item) {
        Optional<Duration> pause = runner.run(activeWorkItem, item, () -> stopping || activeWorkItem.isCancelled());
        try {
            pause.ifPresent(delay -> submitAfter(delay, item.id()));
        } catch (RejectedExecutionException closing) {
            log.debug("work {} is left for the next start", item.id());
        }
    }

    private void submitAfter(Duration delay, String id) {
        Object timer = new Object();
        timers.put(id, timer);
        scheduledTasks.runAfter(delay, () -> {
            if (timers.remove(id, timer)) {
                submit(id);
            }
        });
    }

    /** Runs only when {@link WorkPoll} finds something, so a new query here needs its counterpart there. */
    void poll() {
        activeWork.reconcile();
        rows.findDue(DUE_AT_ONCE).forEach(this::submit);
        tokens.moveOverdue();
    }

    /** Polls at once, so that work which waited for a cancelled step starts without delay. */
    private void pollAtOnce() {
        try {
            scheduledTasks.runOnce(Chore.POLL, this::poll);
        } catch (RejectedExecutionException closing) {
            log.debug("this engine is stopping");
        }
    }

    @EventListener
    void wake(ChangeEntries.ResultIsDue due) {
        rows.makeDue(due.runId()).forEach(this::submit);
    }

    void cancel(String id) {
        activeWork.cancel(id);
    }

    /** Cancels all work in flight, and accepts no more. */
    void giveUp() {
        stopping = true;
        activeWork.cancelAll();
    }

    boolean areOverloaded() {
        return activeWork.outnumberThreads();
    }

    @Override
    public void start() {
        stopping = false;
    }

    /**
     * Requeues each work item whose thread has stopped, for any engine to claim. Detached jobs keep running on the
     * hosts.
     */
    @Override
    public void stop() {
        stopping = true;
        scheduledTasks.stop();
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn(
                        "some steps were still running at shutdown; another engine takes them over when the heartbeat expires");
            }
            activeWork.giveBack();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.warn("the steps of this engine could not be released: {}", e.toString());
        }
    }

    @Override
    public boolean isRunning() {
        return !stopping;
    }
}
