package io.quiesce.run.plan;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.Transcript;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the plan of each run and who approved it. Thread-safe; works in the caller's transaction. */
@Component
public final class Plans {

    private static final String SELECT =
            "select root_id, hash, body, made_at, survey, approved_by, agreed_body, agreed_by from plan ";

    private final SqlClient database;
    private final Clock clock;
    private final Transcript transcript;

    public Plans(JdbcClient jdbc, Clock clock, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
        this.transcript = transcript;
    }

    /**
     * Stores the plan of a run, replacing any earlier one. An earlier approval does not carry over. The approved plan
     * is remembered, so that a person can be shown the changes.
     *
     * @param preflight the bean name of the step that made the plan
     */
    public void save(String runId, String cluster, String hash, String body, String preflight) {
        transcript.write(() -> replace(runId, cluster, hash, body, preflight));
    }

    private void replace(String runId, String cluster, String hash, String body, String preflight) {
        Instant now = Instant.now(clock);
        // one statement, since an engine can be killed between two
        int replaced = database.update("""
                update plan set
                    agreed_body = case when approved_by is null then agreed_body else body end,
                    agreed_by = case when approved_by is null then agreed_by else approved_by end,
                    approved_by = null, approved_at = null,
                    cluster = ?, hash = ?, body = ?, made_at = ?, survey = ?
                where root_id = ?""", cluster, hash, body, now, preflight, runId);
        if (replaced == 0) {
            database.update(
                    "insert into plan (root_id, cluster, hash, body, made_at, survey) values (?, ?, ?, ?, ?, ?)",
                    runId,
                    cluster,
                    hash,
                    body,
                    now,
                    preflight);
        }
    }

    /** Changes a plan that nobody has approved yet. It keeps its age. */
    public void amend(String runId, String hash, String body) {
        transcript.write(() -> database.update(
                "update plan set hash = ?, body = ? where root_id = ? and approved_by is null", hash, body, runId));
    }

    public Optional<StoredPlan> find(String runId) {
        return database.sql(SELECT + "where root_id = ?", runId).optional(Plans::read);
    }

    /** Returns the plan that was approved last for a cluster or site, other than that of the given run. */
    public Optional<StoredPlan> findLastApproved(String cluster, String otherThan) {
        String sql = SELECT + "where cluster = ? and root_id <> ? and approved_at is not null"
                + " order by approved_at desc fetch first 1 rows only";
        return database.sql(sql, cluster, otherThan).optional(Plans::read);
    }

    /** Returns the approver of each run's current plan, by run id. Runs without an approval are omitted. */
    public Map<String, String> findApprovers(Collection<String> runIds) {
        if (runIds.isEmpty()) {
            return Map.of();
        }
        return database.sql("select root_id, approved_by from plan where root_id in (:ids) and approved_by is not null")
                .param("ids", runIds)
                .toMap(String.class, String.class);
    }

    private static StoredPlan read(ResultSet row, int index) throws SQLException {
        String agreed = row.getString("agreed_body");
        return new StoredPlan(
                row.getString("root_id"),
                row.getString("hash"),
                row.getString("body"),
                SqlTimes.read(row, "made_at"),
                row.getString("survey"),
                row.getString("approved_by"),
                agreed == null ? null : new AgreedPlan(agreed, row.getString("agreed_by")));
    }

    /** Writes down that a person agreed to the plan of a run as it is now. */
    public void approve(String runId, String person) {
        transcript.write(() -> database.update(
                "update plan set approved_by = ?, approved_at = ? where root_id = ?",
                person,
                Instant.now(clock),
                runId));
    }
}
