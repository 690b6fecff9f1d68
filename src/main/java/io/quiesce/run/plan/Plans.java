package io.quiesce.run.plan;

import io.quiesce.record.transcript.Transcript;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the plan of each run and who approved it. Thread-safe; works in the caller's transaction. */
@Component
public final class Plans {

    private final JdbcClient jdbc;
    private final Clock clock;
    private final Transcript transcript;

    public Plans(JdbcClient jdbc, Clock clock, Transcript transcript) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.transcript = transcript;
    }

    /**
     * Stores the plan of a run, replacing any earlier one. An earlier approval does not carry over. The approved plan
     * is remembered, so that a person can be shown the changes.
     *
     * @param survey the bean name of the step that made the plan
     */
    public void keep(String runId, String cluster, String hash, String body, String survey) {
        transcript.write(() -> replace(runId, cluster, hash, body, survey));
    }

    private void replace(String runId, String cluster, String hash, String body, String survey) {
        OffsetDateTime now = Instant.now(clock).atOffset(ZoneOffset.UTC);
        // one statement, since an engine can be killed between two
        int replaced = jdbc.sql(
                        """
                        update plan set
                            agreed_body = case when approved_by is null then agreed_body else body end,
                            agreed_by = case when approved_by is null then agreed_by else approved_by end,
                            approved_by = null, approved_at = null,
                            cluster = ?, hash = ?, body = ?, made_at = ?, survey = ?
                        where root_id = ?""")
                .params(cluster, hash, body, now, survey, runId)
                .update();
        if (replaced == 0) {
            jdbc.sql("insert into plan (root_id, cluster, hash, body, made_at, survey) values (?, ?, ?, ?, ?, ?)")
                    .params(runId, cluster, hash, body, now, survey)
                    .update();
        }
    }

    /** Changes a plan that nobody has approved yet. It keeps its age. */
    public void amend(String runId, String hash, String body) {
        transcript.write(() -> jdbc.sql("update plan set hash = ?, body = ? where root_id = ? and approved_by is null")
                .params(hash, body, runId)
                .update());
    }

    public Optional<StoredPlan> of(String runId) {
        return jdbc.sql("select * from plan where root_id = ?")
                .param(runId)
                .query(Plans::read)
                .optional();
    }

    /** Returns the plan that was approved last for a cluster or site, other than that of the given run. */
    public Optional<StoredPlan> lastApproved(String cluster, String otherThan) {
        String sql =
                """
                select * from plan where cluster = ? and root_id <> ? and approved_at is not null
                order by approved_at desc fetch first 1 rows only""";
        return jdbc.sql(sql).params(cluster, otherThan).query(Plans::read).optional();
    }

    /** Returns the approver of each run's current plan, by run id. Runs without an approval are omitted. */
    public Map<String, String> approvers(Collection<String> runIds) {
        Map<String, String> approvers = new HashMap<>();
        if (!runIds.isEmpty()) {
            jdbc.sql("select root_id, approved_by from plan where root_id in (:ids) and approved_by is not null")
                    .param("ids", runIds)
                    .query(row -> {
                        approvers.put(row.getString(1), row.getString(2));
                    });
        }
        return approvers;
    }

    private static StoredPlan read(ResultSet row, int index) throws SQLException {
        String agreed = row.getString("agreed_body");
        return new StoredPlan(
                row.getString("root_id"),
                row.getString("hash"),
                row.getString("body"),
                row.getObject("made_at", OffsetDateTime.class).toInstant(),
                row.getString("survey"),
                row.getString("approved_by"),
                agreed == null ? null : new AgreedPlan(agreed, row.getString("agreed_by")));
    }

    /** Writes down that a person agreed to the plan of a run as it is now. */
    public void approve(String runId, String person) {
        transcript.write(() -> jdbc.sql("update plan set approved_by = ?, approved_at = ? where root_id = ?")
                .params(person, Instant.now(clock).atOffset(ZoneOffset.UTC), runId)
                .update());
    }
}
