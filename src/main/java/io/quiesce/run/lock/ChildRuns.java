package io.quiesce.run.lock;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.core.facts.Finding;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores which run has started which. A parent announces its child in the transaction that starts it, and the child's
 * first task claims the announcement. No other transaction ever sees one, so nobody else can start a child.
 * Thread-safe; works in the caller's transaction.
 */
@Component
public final class ChildRuns {

    /**
     * A child counts as ended only once its cluster lock is released. A lock in the state {@code unknown} is the
     * exception: its clean-up is over, and it only waits for an administrator.
     */
    private static final String SELECT = """
            select c.child_id, c.parent_id, c.turn, c.cluster, c.definition_id, c.planned_id, c.planned_hash,
                c.only_noted, c.started_at, c.outcome, c.good,
                case when l.state <> 'unknown' then null else coalesce(c.ended_at, r.ended_at) end as over_at
            from child_run c
            left join lease l on l.root_id = c.child_id
            left join read_only_run r on r.root_id = c.child_id
            where c.child_id is not null and\s""";

    private final SqlClient database;
    private final Clock clock;

    public ChildRuns(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    /**
     * @param variables the start variables, as JSON
     * @param planned null for a plan-only child
     * @throws org.springframework.dao.DuplicateKeyException if the turn has a child already
     */
    public void announce(String parentId, String turn, String variables, @Nullable PlannedChild planned) {
        String sql = """
                insert into child_run (parent_id, turn, variables, started_at, planned_id, planned_hash, only_noted)
                values (?, ?, ?, ?, ?, ?, ?)""";
        database.update(
                sql,
                parentId,
                turn,
                variables,
                clock.instant(),
                planned == null ? null : planned.runId(),
                planned == null ? null : planned.hash(),
                Json.write(planned == null ? List.of() : planned.onlyNoted()));
    }

    /** Makes a starting run the child that this transaction has announced. Returns empty if it has announced none. */
    public Optional<ChildRun> claim(ClusterLock lock, String definitionId) {
        String sql = "update child_run set child_id = ?, cluster = ?, definition_id = ? where child_id is null";
        int claimed = database.update(sql, lock.runId(), lock.cluster(), definitionId);
        return claimed == 0 ? Optional.empty() : find(lock.runId());
    }

    /** Does nothing unless the run is a child. */
    public void saveEnd(String runId, String outcome, boolean good) {
        String sql = "update child_run set ended_at = ?, outcome = ?, good = ? where child_id = ? and ended_at is null";
        database.update(sql, clock.instant(), outcome, good, runId);
    }

    public Optional<ChildRun> find(String runId) {
        return database.sql(SELECT + "c.child_id = ?", runId).optional(ChildRuns::read);
    }

    public Optional<ChildRun> findByTurn(String parentId, String turn) {
        return database.sql(SELECT + "c.parent_id = ? and c.turn = ?", parentId, turn)
                .optional(ChildRuns::read);
    }

    /** Returns the ids of the children that are not plan-only and have not ended. */
    public List<String> activeIds(String parentId) {
        return database
                .sql(SELECT + "c.parent_id = ? and c.planned_id is not null and c.ended_at is null", parentId)
                .list(ChildRuns::read)
                .stream()
                .map(ChildRun::id)
                .toList();
    }

    /** Returns the children in the order of their starts. */
    public List<ChildRun> findByParent(String parentId) {
        return database.sql(SELECT + "c.parent_id = ? order by c.started_at, c.turn", parentId)
                .list(ChildRuns::read);
    }

    /** Returns the start variables of a child, as JSON. */
    public String variables(String runId) {
        return database.sql("select variables from child_run where child_id = ?", runId)
                .single(String.class);
    }

    private static ChildRun read(ResultSet row, int index) throws SQLException {
        Instant over = SqlTimes.readOrNull(row, "over_at");
        return new ChildRun(
                row.getString("child_id"),
                row.getString("parent_id"),
                row.getString("turn"),
                row.getString("cluster"),
                row.getString("definition_id"),
                planned(row),
                SqlTimes.read(row, "started_at"),
                over,
                Objects.toString(row.getString("outcome"), ""),
                row.getBoolean("good"));
    }

    private static @Nullable PlannedChild planned(ResultSet row) throws SQLException {
        String id = row.getString("planned_id");
        if (id == null) {
            return null;
        }
        Finding[] onlyNoted = Json.read("the notes of a child run", row.getString("only_noted"), Finding[].class);
        return new PlannedChild(id, row.getString("planned_hash"), List.of(onlyNoted));
    }
}
