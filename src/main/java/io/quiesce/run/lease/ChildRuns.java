package io.quiesce.run.lease;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Finding;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.OffsetDateTime;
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
    private static final String SELECT =
            """
            select c.*, case when l.state <> 'unknown' then null else coalesce(c.ended_at, r.ended_at) end as over_at
            from child_run c
            left join lease l on l.root_id = c.child_id
            left join read_only_run r on r.root_id = c.child_id
            where c.child_id is not null and\s""";

    private final JdbcClient jdbc;
    private final Clock clock;

    public ChildRuns(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /**
     * @param variables the start variables, as JSON
     * @param planned null for a plan-only child
     * @throws org.springframework.dao.DuplicateKeyException if the turn has a child already
     */
    public void announce(String parentId, String turn, String variables, @Nullable PlannedChild planned) {
        jdbc.sql(
                        """
                        insert into child_run (parent_id, turn, variables, started_at, planned_id, planned_hash, only_noted)
                        values (?, ?, ?, ?, ?, ?, ?)""")
                .params(parentId, turn, variables, OffsetDateTime.now(clock))
                .param(planned == null ? null : planned.runId())
                .param(planned == null ? null : planned.hash())
                .param(Json.write(planned == null ? List.of() : planned.onlyNoted()))
                .update();
    }

    /** Makes a starting run the child that this transaction has announced. Returns empty if it has announced none. */
    public Optional<ChildRun> claim(Lease lease, String definitionId) {
        int claimed = jdbc.sql(
                        "update child_run set child_id = ?, cluster = ?, definition_id = ? where child_id is null")
                .params(lease.runId(), lease.cluster(), definitionId)
                .update();
        return claimed == 0 ? Optional.empty() : of(lease.runId());
    }

    /** Does nothing unless the run is a child. */
    public void keepEnd(String runId, String outcome, boolean good) {
        jdbc.sql("update child_run set ended_at = ?, outcome = ?, good = ? where child_id = ? and ended_at is null")
                .params(OffsetDateTime.now(clock), outcome, good, runId)
                .update();
    }

    public Optional<ChildRun> of(String runId) {
        return select("c.child_id = ?", runId).optional();
    }

    public Optional<ChildRun> of(String parentId, String turn) {
        return select("c.parent_id = ? and c.turn = ?", parentId, turn).optional();
    }

    /** Returns the ids of the children that are not plan-only and have not ended. */
    public List<String> activeIds(String parentId) {
        return select("c.parent_id = ? and c.planned_id is not null and c.ended_at is null", parentId).list().stream()
                .map(ChildRun::id)
                .toList();
    }

    /** Returns the children in the order of their starts. */
    public List<ChildRun> ofParent(String parentId) {
        return select("c.parent_id = ? order by c.started_at, c.turn", parentId).list();
    }

    /** Returns the start variables of a child, as JSON. */
    public String variables(String runId) {
        return jdbc.sql("select variables from child_run where child_id = ?")
                .param(runId)
                .query(String.class)
                .single();
    }

    private JdbcClient.MappedQuerySpec<ChildRun> select(String condition, Object... values) {
        return jdbc.sql(SELECT + condition).params(values).query(ChildRuns::read);
    }

    private static ChildRun read(ResultSet row, int index) throws SQLException {
        OffsetDateTime over = row.getObject("over_at", OffsetDateTime.class);
        return new ChildRun(
                row.getString("child_id"),
                row.getString("parent_id"),
                row.getString("turn"),
                row.getString("cluster"),
                row.getString("definition_id"),
                planned(row),
                row.getObject("started_at", OffsetDateTime.class).toInstant(),
                over == null ? null : over.toInstant(),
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
