package io.quiesce.run.lock;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the runs that are scheduled to begin later. Thread-safe; works in the caller's transaction. */
@Component
public final class WaitingRuns {

    private static final String SELECT = "select root_id as run_id, " + ClusterLocks.COLUMNS
            + ", not_before, missed_at, has_lock, obstacle from waiting_run ";

    private static final RowMapper<WaitingRun> MAPPER = RecordMapper.of(WaitingRun.class, ClusterLocks.PARSERS);

    private final SqlClient database;

    public WaitingRuns(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    public void add(ClusterLock lock, Instant notBefore, Instant missedAt) {
        String sql = """
                insert into waiting_run (root_id, cluster, runbook, person, reason, settings, taken_at, not_before, missed_at)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?)""";
        database.update(
                sql,
                lock.runId(),
                lock.cluster(),
                lock.runbook(),
                lock.person(),
                lock.reason(),
                Json.write(lock.settings()),
                lock.takenAt(),
                notBefore,
                missedAt);
    }

    public Optional<WaitingRun> find(String runId) {
        return database.sql(SELECT + "where root_id = ?", runId).optional(MAPPER);
    }

    /** Like {@link #find}, and keeps the run from beginning or ending until the transaction is over. */
    public Optional<WaitingRun> findForUpdate(String runId) {
        return database.sql(SELECT + "where root_id = ? for update", runId).optional(MAPPER);
    }

    public boolean isWithoutLock(String runId) {
        return find(runId).filter(run -> !run.hasLock()).isPresent();
    }

    /** Returns those without the lock, the next one first. */
    public List<WaitingRun> findWithoutLock() {
        return database.sql(SELECT + "where not has_lock order by not_before, root_id")
                .list(MAPPER);
    }

    public void markLocked(String runId) {
        database.update("update waiting_run set has_lock = true, obstacle = '' where root_id = ?", runId);
    }

    public void saveObstacle(String runId, String why) {
        database.update("update waiting_run set obstacle = ? where root_id = ?", Finding.abridged(why), runId);
    }

    public void remove(String runId) {
        database.update("delete from waiting_run where root_id = ?", runId);
    }
}
