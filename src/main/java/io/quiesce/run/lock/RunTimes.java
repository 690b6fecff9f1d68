package io.quiesce.run.lock;

import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores how long each runbook last took on a whole cluster or site. Thread-safe; works in the caller's transaction. */
@Component
public final class RunTimes {

    private final SqlClient database;
    private final Clock clock;

    RunTimes(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    /**
     * Records a run that ends well just now. Counts from its approval, and does nothing for a run without one. A run
     * that left something out cannot shorten the stored time.
     */
    public void save(ClusterLock lock) {
        database.sql("select approved_at from plan where root_id = ? and approved_at is not null", lock.runId())
                .optional(Instant.class)
                .map(approved -> Duration.between(approved, clock.instant()))
                .filter(took -> isWhole(lock)
                        || find(lock.cluster(), lock.runbook())
                                .filter(before -> before.compareTo(took) > 0)
                                .isEmpty())
                .ifPresent(took -> replace(lock, took));
    }

    private static boolean isWhole(ClusterLock lock) {
        return lock.settings().getOrDefault(ClusterLock.LEAVE_OUT, "").isBlank();
    }

    private void replace(ClusterLock lock, Duration took) {
        database.update("delete from run_time where cluster = ? and runbook = ?", lock.cluster(), lock.runbook());
        database.update(
                "insert into run_time (cluster, runbook, seconds) values (?, ?, ?)",
                lock.cluster(),
                lock.runbook(),
                Math.max(0, took.toSeconds()));
    }

    public Optional<Duration> find(String cluster, String runbook) {
        return database.sql("select seconds from run_time where cluster = ? and runbook = ?", cluster, runbook)
                .optional(Long.class)
                .map(Duration::ofSeconds);
    }
}
