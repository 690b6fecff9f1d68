package io.quiesce.run.execution;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.database.DatabaseTrouble;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Runs the timed tasks of this engine. Their failures show when a database outage begins and ends. When it ends, this
 * class unlocks the Camunda jobs that the engine held during it. Thread-safe.
 */
@Component
final class ScheduledTasks {

    private static final Logger log = LoggerFactory.getLogger(ScheduledTasks.class);

    private final JobLocks jobLocks;
    private final Clock clock;

    /** A thread each for the heartbeat, which must never wait, the name guard, which may block, and the poll. */
    private final ScheduledExecutorService timer =
            Executors.newScheduledThreadPool(3, DaemonThreads.named("work-alarm"));

    /** The last database error of each periodic task. An entry is removed when its task succeeds again. */
    private final Map<Chore, String> databaseTroubles = new ConcurrentHashMap<>();

    private volatile @Nullable Instant lastTroubleAt;

    ScheduledTasks(JobLocks jobLocks, Clock clock) {
        this.jobLocks = jobLocks;
        this.clock = clock;
    }

    /** The periodic tasks. They query the database often enough to notice quickly when an outage ends. */
    enum Chore {
        HEARTBEAT,
        NAME_GUARD,
        POLL
    }

    void repeat(Chore chore, Duration delay, Duration pause, Runnable task) {
        timer.scheduleWithFixedDelay(guarded(chore, task), delay.toMillis(), pause.toMillis(), TimeUnit.MILLISECONDS);
    }

    void runOnce(Chore chore, Runnable task) {
        timer.execute(guarded(chore, task));
    }

    /** For a task that does not use the database, and so tells nothing about it. */
    void runAfter(Duration delay, Runnable task) {
        timer.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** From now on, a new task is refused with a {@link RejectedExecutionException}. */
    void stop() {
        timer.shutdownNow();
    }

    Optional<String> databaseTrouble() {
        return databaseTroubles.values().stream().findFirst();
    }

    private Runnable guarded(Chore chore, Runnable task) {
        AtomicReference<String> lastLogged = new AtomicReference<>("");
        return () -> {
            try {
                task.run();
                lastLogged.set("");
                if (databaseTroubles.remove(chore) != null && databaseTroubles.isEmpty()) {
                    endOutage();
                }
            } catch (RuntimeException | Error e) {
                // a scheduled task that throws is never run again
                Optional<String> trouble = DatabaseTrouble.explain(e);
                if (trouble.isPresent()) {
                    noteOutage(chore, trouble.get());
                } else if (!e.toString().equals(lastLogged.getAndSet(e.toString()))) {
                    log.warn("work queue maintenance failed and will be retried: {}", e.toString());
                }
            }
        };
    }

    private void noteOutage(Chore chore, String trouble) {
        lastTroubleAt = Instant.now(clock);
        boolean alreadyLogged = databaseTroubles.containsValue(trouble);
        databaseTroubles.put(chore, trouble);
        if (!alreadyLogged) {
            log.error("{}", trouble);
        }
    }

    /** Unlocks the jobs that Camunda's threads held during a database outage and could not release. */
    private void endOutage() {
        Instant since = lastTroubleAt;
        if (since != null) {
            int freed = jobLocks.takeBack(since);
            lastTroubleAt = null;
            log.warn("the database answers again; unlocked {} jobs that were held during the outage", freed);
        }
    }
}
