package io.quiesce.automation.schedule;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Readiness;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.record.transcript.NeededRuns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the latest result of each scheduled plan-only run. Thread-safe; works in the caller's transaction. */
@Component
public final class Readinesses implements NeededRuns {

    private static final String OF_SUBJECT = " where cluster = ? and runbook = ? and node = ?";

    private static final String SELECT =
            """
            select r.*, (select seconds from run_time t
                where t.cluster = r.cluster and t.runbook = r.runbook and r.node = '') as last_run_seconds
            from readiness r""";

    private final JdbcClient jdbc;

    Readinesses(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Sorted by cluster, runbook and node. An entry of a schedule is missing until its first run has ended. */
    public List<Readiness> all() {
        return jdbc.sql(SELECT + " order by cluster, runbook, node")
                .query(Readinesses::read)
                .list();
    }

    public List<Readiness> of(String cluster) {
        return jdbc.sql(SELECT + " where cluster = ? order by runbook, node")
                .param(cluster)
                .query(Readinesses::read)
                .list();
    }

    /** Returns the runs behind the answers, and those that the last notifications link to. */
    @Override
    public Set<String> now() {
        String sql = "select run_id from readiness union select changed_by from readiness";
        return new HashSet<>(
                jdbc.sql(sql).query((row, index) -> row.getString(1)).list());
    }

    /** Stores an answer, and returns the one before it. */
    Optional<Answer> keep(Subject subject, boolean byTimer, Answer answer, String reason, String runId, Instant at) {
        Optional<Readiness> before = jdbc.sql(SELECT + OF_SUBJECT + " for update")
                .params(subject.key())
                .query(Readinesses::read)
                .optional();
        String sql = before.isEmpty()
                ? """
                  insert into readiness
                      (cluster, runbook, node, by_timer, answer, reason, run_id, changed_by, checked_at, last_ready_at)
                  values (:cluster, :runbook, :node, :timer, :answer, :reason, :run, :run, :at, :ready)"""
                : """
                  update readiness set changed_by = case when answer = :answer then changed_by else :run end,
                      by_timer = :timer, answer = :answer, reason = :reason, run_id = :run, checked_at = :at,
                      last_ready_at = :ready
                  where cluster = :cluster and runbook = :runbook and node = :node""";
        Instant ready =
                answer == Answer.READY ? at : before.map(Readiness::lastReadyAt).orElse(null);
        jdbc.sql(sql)
                .param("cluster", subject.cluster())
                .param("runbook", subject.runbook())
                .param("node", subject.node())
                .param("timer", byTimer)
                .param("answer", answer.name())
                .param("reason", Finding.abridged(reason))
                .param("run", runId)
                .param("at", at.atOffset(ZoneOffset.UTC))
                .param("ready", ready == null ? null : ready.atOffset(ZoneOffset.UTC), Types.TIMESTAMP_WITH_TIMEZONE)
                .update();
        return before.map(Readiness::answer);
    }

    List<Subject> subjects(boolean byTimer) {
        return jdbc.sql("select cluster, runbook, node from readiness where by_timer = ?")
                .param(byTimer)
                .query((row, index) -> new Subject(row.getString(1), row.getString(2), row.getString(3)))
                .list();
    }

    void remove(Subject subject) {
        jdbc.sql("delete from readiness" + OF_SUBJECT).params(subject.key()).update();
    }

    private static Readiness read(ResultSet row, int index) throws SQLException {
        OffsetDateTime ready = row.getObject("last_ready_at", OffsetDateTime.class);
        return new Readiness(
                row.getString("cluster"),
                row.getString("runbook"),
                row.getString("node"),
                Answer.valueOf(row.getString("answer")),
                row.getString("reason"),
                row.getString("run_id"),
                row.getObject("checked_at", OffsetDateTime.class).toInstant(),
                ready == null ? null : ready.toInstant(),
                row.getObject("last_run_seconds", Long.class));
    }
}
