package io.quiesce.automation.status;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Readiness;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.record.transcript.NeededRuns;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the latest result of each scheduled plan-only run. Thread-safe; works in the caller's transaction. */
@Component
public final class Readinesses implements NeededRuns {

    private static final String OF_SUBJECT = " where cluster = ? and runbook = ? and node = ?";

    private static final String SELECT = """
            select cluster, runbook, node, answer, reason, run_id, checked_at, last_ready_at,
                (select seconds from run_time t
                where t.cluster = r.cluster and t.runbook = r.runbook and r.node = '') as last_run_seconds
            from readiness r""";

    private final SqlClient database;

    Readinesses(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /** Sorted by cluster, runbook and node. An entry of a schedule is missing until its first run has ended. */
    public List<Readiness> findAll() {
        return database.sql(SELECT + " order by cluster, runbook, node").list(Readiness.class);
    }

    public List<Readiness> findByCluster(String cluster) {
        return database.sql(SELECT + " where cluster = ? order by runbook, node", cluster)
                .list(Readiness.class);
    }

    /** Returns the runs behind the answers, and those that the last notifications link to. */
    @Override
    public Set<String> neededRunIds() {
        String sql = "select run_id from readiness union select changed_by from readiness";
        return database.sql(sql).set(String.class);
    }

    /** Stores an answer, and returns the one before it. */
    Optional<Answer> save(
            ScheduleKey scheduleKey, boolean byTimer, Answer answer, String reason, String runId, Instant at) {
        Optional<Readiness> before = database.sql(
                        SELECT + OF_SUBJECT + " for update",
                        scheduleKey.cluster(),
                        scheduleKey.runbook(),
                        scheduleKey.node())
                .optional(Readiness.class);
        String sql = before.isEmpty() ? """
                  insert into readiness
                      (cluster, runbook, node, by_timer, answer, reason, run_id, changed_by, checked_at, last_ready_at)
                  values (:cluster, :runbook, :node, :timer, :answer, :reason, :run, :run, :at, :ready)""" : """
                  update readiness set changed_by = case when answer = :answer then changed_by else :run end,
                      by_timer = :timer, answer = :answer, reason = :reason, run_id = :run, checked_at = :at,
                      last_ready_at = :ready
                  where cluster = :cluster and runbook = :runbook and node = :node""";
        Instant ready =
                answer == Answer.READY ? at : before.map(Readiness::lastReadyAt).orElse(null);
        database.sql(sql)
                .param("cluster", scheduleKey.cluster())
                .param("runbook", scheduleKey.runbook())
                .param("node", scheduleKey.node())
                .param("timer", byTimer)
                .param("answer", answer)
                .param("reason", Finding.abridged(reason))
                .param("run", runId)
                .param("at", at)
                .param("ready", ready)
                .update();
        return before.map(Readiness::answer);
    }

    List<ScheduleKey> findSubjects(boolean byTimer) {
        return database.sql("select cluster, runbook, node from readiness where by_timer = ?", byTimer)
                .list(ScheduleKey.class);
    }

    void remove(ScheduleKey scheduleKey) {
        database.update(
                "delete from readiness" + OF_SUBJECT, scheduleKey.cluster(), scheduleKey.runbook(), scheduleKey.node());
    }
}
