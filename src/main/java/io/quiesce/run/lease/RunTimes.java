package io.quiesce.run.lease;

import java.time.Clock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores how long each runbook last took on a whole cluster or site. Thread-safe; works in the caller's transaction. */
@Component
public final class RunTimes {

    private final JdbcClient jdbc;
    private final Clock clock;

    RunTimes(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /**
     * Records a run that ends well just now. Counts from its approval, and does nothing for a run without one. A run
     * that left something out cannot shorten the stored time.
     */
    public void keep(Lease lease) {
        jdbc.sql("select approved_at from plan where root_id = ? and approved_at is not null")
                .param(lease.runId())
                .query((row, index) -> row.getObject(1, OffsetDateTime.class).toInstant())
                .optional()
                .map(approved -> Duration.between(approved, clock.instant()))
                .filter(took -> isWhole(lease)
                        || of(lease.cluster(), lease.runbook())
                                .filter(before -> before.compareTo(took) > 0)
                                .isEmpty())
                .ifPresent(took -> replace(lease, took));
    }

    private static boolean isWhole(Lease lease) {
        return lease.settings().getOrDefault(Lease.LEAVE_OUT, "").isBlank();
    }

    private void replace(Lease lease, Duration took) {
        jdbc.sql("delete from run_time where cluster = ? and runbook = ?")
                .params(lease.cluster(), lease.runbook())
                .update();
        jdbc.sql("insert into run_time (cluster, runbook, seconds) values (?, ?, ?)")
                .params(lease.cluster(), lease.runbook(), Math.max(0, took.toSeconds()))
                .update();
    }

    public Optional<Duration> of(String cluster, String runbook) {
        return jdbc.sql("select seconds from run_time where cluster = ? and runbook = ?")
                .params(cluster, runbook)
                .query(Long.class)
                .optional()
                .map(Duration::ofSeconds);
    }
}
