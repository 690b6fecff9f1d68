package io.quiesce.advance;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores which runs are in progress during a power failure. Reads their open questions from the engine's tables. Uses
 * the caller's transaction.
 */
@Component
final class PowerFailureRuns {

    /** Older reports are ignored, because no backup battery lasts this long. */
    private static final Duration LONGEST_FAILURE = Duration.ofHours(6);

    private final JdbcClient jdbc;
    private final Clock clock;

    PowerFailureRuns(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** Records a report of a power failure for this run. All open questions of the run are then handled again. */
    void report(String run, String cluster, boolean begunByIt, String person) {
        OffsetDateTime now = now();
        int changed = jdbc.sql(
                        """
                        update power_failure_run set reported_by = ?, reported_at = ?,
                            failed_at = case when back_at is null then failed_at else ? end, back_at = null
                        where root_id = ?""")
                .params(person, now, now, run)
                .update();
        if (changed > 0) {
            reopenQuestions(run);
        } else {
            jdbc.sql(
                            """
                            insert into power_failure_run
                                (root_id, cluster, begun_by_it, reported_by, failed_at, reported_at)
                            values (?, ?, ?, ?, ?, ?)""")
                    .params(run, cluster, begunByIt, person, now, now)
                    .update();
        }
    }

    /** Records that the power is back. Returns false if the run has no ongoing power failure. */
    boolean back(String run, String person) {
        // first the update: it waits for an engine that is taking a question just now
        String sql = "update power_failure_run set reported_by = ?, back_at = ? where root_id = ? and back_at is null";
        int changed = jdbc.sql(sql).params(person, now(), run).update();
        reopenQuestions(run);
        return changed > 0;
    }

    private void reopenQuestions(String run) {
        jdbc.sql("delete from power_failure_question where root_id = ?")
                .param(run)
                .update();
    }

    /** Returns the latest run that a power failure started on this cluster; empty once the power is back. */
    Optional<String> latest(String cluster) {
        return jdbc.sql(
                        """
                        select root_id from power_failure_run
                        where cluster = ? and begun_by_it and back_at is null and reported_at > ?
                        order by reported_at desc fetch first 1 rows only""")
                .params(cluster, now().minus(LONGEST_FAILURE))
                .query(String.class)
                .optional();
    }

    /** Returns the open questions that no engine has handled yet, oldest first. */
    List<PowerFailureQuestion> questions() {
        return jdbc.sql(
                        """
                        select r.*, T.ID_ as task, coalesce(T.NAME_, T.TASK_DEF_KEY_, '') as name
                        from ACT_RU_TASK T
                        join ACT_RU_EXECUTION E on E.ID_ = T.PROC_INST_ID_
                        join power_failure_run r on r.root_id = E.ROOT_PROC_INST_ID_
                        where r.reported_at > ?
                          and not exists (select 1 from power_failure_question q where q.task_id = T.ID_)
                        order by T.CREATE_TIME_, T.ID_""")
                .param(now().minus(LONGEST_FAILURE))
                .query((row, index) -> question(row, row.getString("task"), row.getString("name")))
                .list();
    }

    private static PowerFailureQuestion question(ResultSet row, String task, String name) throws SQLException {
        OffsetDateTime back = row.getObject("back_at", OffsetDateTime.class);
        return new PowerFailureQuestion(
                row.getString("root_id"),
                task,
                name,
                row.getBoolean("begun_by_it"),
                row.getString("reported_by"),
                row.getObject("failed_at", OffsetDateTime.class).toInstant(),
                row.getObject("reported_at", OffsetDateTime.class).toInstant(),
                back == null ? null : back.toInstant());
    }

    /**
     * Marks a question as handled. Further reports for its run wait until the caller's transaction ends.
     *
     * @throws org.springframework.dao.DuplicateKeyException if another engine was faster
     * @throws OutdatedReport if a report has arrived since the question was read
     */
    void take(PowerFailureQuestion question) {
        PowerFailureQuestion current = jdbc.sql("select * from power_failure_run where root_id = ? for update")
                .param(question.run())
                .query((row, index) -> question(row, question.task(), question.name()))
                .single();
        if (!current.equals(question)) {
            throw new OutdatedReport(question.run());
        }
        jdbc.sql("insert into power_failure_question (task_id, root_id) values (?, ?)")
                .params(question.task(), question.run())
                .update();
    }

    private OffsetDateTime now() {
        return Instant.now(clock).atOffset(ZoneOffset.UTC);
    }
}
