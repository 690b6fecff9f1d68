package io.quiesce.run.lease;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Finding;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the runs that are scheduled to begin later. Thread-safe; works in the caller's transaction. */
@Component
public final class WaitingRuns {

    private final JdbcClient jdbc;

    public WaitingRuns(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Lease lease, Instant notBefore, Instant missedAt) {
        jdbc.sql(
                        """
                        insert into waiting_run (root_id, cluster, runbook, person, reason, settings, taken_at, not_before, missed_at)
                        values (?, ?, ?, ?, ?, ?, ?, ?, ?)""")
                .params(
                        lease.runId(),
                        lease.cluster(),
                        lease.runbook(),
                        lease.person(),
                        lease.reason(),
                        Json.write(lease.settings()))
                .params(
                        lease.takenAt().atOffset(ZoneOffset.UTC),
                        notBefore.atOffset(ZoneOffset.UTC),
                        missedAt.atOffset(ZoneOffset.UTC))
                .update();
    }

    public Optional<WaitingRun> of(String runId) {
        return jdbc.sql("select * from waiting_run where root_id = ?")
                .param(runId)
                .query(WaitingRuns::read)
                .optional();
    }

    /** Like {@link #of}, and keeps the run from beginning or ending until the transaction is over. */
    public Optional<WaitingRun> forUpdate(String runId) {
        return jdbc.sql("select * from waiting_run where root_id = ? for update")
                .param(runId)
                .query(WaitingRuns::read)
                .optional();
    }

    public boolean isWithoutLock(String runId) {
        return of(runId).filter(run -> !run.hasLock()).isPresent();
    }

    /** Returns those without the lock, the next one first. */
    public List<WaitingRun> withoutLock() {
        return jdbc.sql("select * from waiting_run where not has_lock order by not_before, root_id")
                .query(WaitingRuns::read)
                .list();
    }

    public void keepLocked(String runId) {
        jdbc.sql("update waiting_run set has_lock = true, obstacle = '' where root_id = ?")
                .param(runId)
                .update();
    }

    public void keepObstacle(String runId, String why) {
        jdbc.sql("update waiting_run set obstacle = ? where root_id = ?")
                .params(Finding.abridged(why), runId)
                .update();
    }

    public void remove(String runId) {
        jdbc.sql("delete from waiting_run where root_id = ?").param(runId).update();
    }

    private static WaitingRun read(ResultSet row, int index) throws SQLException {
        return new WaitingRun(
                Leases.read(row, index),
                row.getObject("not_before", OffsetDateTime.class).toInstant(),
                row.getObject("missed_at", OffsetDateTime.class).toInstant(),
                row.getBoolean("has_lock"),
                row.getString("obstacle"));
    }
}
