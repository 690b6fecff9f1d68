package io.quiesce.run.execution;

import io.quiesce.core.database.EngineViews;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds out with one query whether the workers or Camunda's job executor have anything to look for. Most of the time
 * an engine is idle, and their own queries would find nothing.
 */
@Component
final class WorkPoll {

    static final Duration PAUSE = Duration.ofMillis(500);

    /**
     * The first column must cover each row that {@link Workers#poll} acts on. It counts, because for {@code exists}
     * PostgreSQL may expect an early hit and read the whole history of steps.
     */
    private static final String PENDING = """
            select (select count(*) from work where state in ('QUEUED', 'RUNNING', 'ENDED')) > 0
                    or (select count(*) from work where owner = ? and state = 'CANCELLED') > 0
                    or exists (select 1 from %1$s j where owner is not null),
                exists (select 1 from %1$s j where is_runnable and (due_at is null or due_at <= ?))""".formatted(EngineViews.JOBS);

    private record Pending(boolean work, boolean jobs) {}

    private final JdbcClient jdbc;
    private final Clock clock;
    private final String engine;
    private final BooleanSupplier hasFlights;
    private final Runnable pollWork;
    private final Runnable wakeJobs;

    @Autowired
    WorkPoll(
            JdbcClient jdbc,
            Clock clock,
            WorkSettings settings,
            Workers workers,
            ActiveWork activeWork,
            JobLocks jobLocks) {
        this(jdbc, clock, settings.engine(), activeWork::exist, workers::poll, jobLocks::wakeExecutor);
    }

    WorkPoll(
            JdbcClient jdbc,
            Clock clock,
            String engine,
            BooleanSupplier hasFlights,
            Runnable pollWork,
            Runnable wakeJobs) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.engine = engine;
        this.hasFlights = hasFlights;
        this.pollWork = pollWork;
        this.wakeJobs = wakeJobs;
    }

    void run() {
        Pending pending = jdbc.sql(PENDING)
                .params(engine, Timestamp.from(clock.instant().plus(PAUSE)))
                .query((row, index) -> new Pending(row.getBoolean(1), row.getBoolean(2)))
                .single();
        if (pending.jobs()) {
            wakeJobs.run();
        }
        // a step that still runs here must be cancelled, even if another engine took it over and has finished it
        if (pending.work() || hasFlights.getAsBoolean()) {
            pollWork.run();
        }
    }
}
