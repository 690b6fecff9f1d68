package io.quiesce.automation.powerfailure;

import io.quiesce.automation.notifications.AutomaticAnswers;
import io.quiesce.core.database.EngineViews;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores which runs are in progress during a power failure. Reads their open questions from the engine's tables. Uses
 * the caller's transaction.
 */
@Component
final class PowerFailureRuns implements AutomaticAnswers {

    private static final String OPEN_QUESTIONS =
            """
            select r.*, t.run as asker, t.id as task, t.name
            from %s t
            left join child_run c on c.child_id = t.run
            join power_failure_run r on r.root_id = coalesce(c.parent_id, t.run)
            where r.reported_at > ? and %s
            order by t.since, t.id""";

    private static final String IS_HANDLED = "exists (select 1 from power_failure_question q where q.task_id = t.id)";

    private static final String OF_RUN_OR_PARENT =
            "root_id = coalesce((select parent_id from child_run where child_id = ?), ?)";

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

    /** Records a report that only repeats the last one. The open questions raise no further alarm. */
    void repeat(String run) {
        jdbc.sql("update power_failure_run set reported_at = ? where root_id = ? and back_at is null")
                .params(now(), run)
                .update();
    }

    /** Hands a run's power failure on to the run that replaces it. This is no new report, so its times stay. */
    void replace(String run, String replacement) {
        jdbc.sql(
                        """
                        insert into power_failure_run
                            (root_id, cluster, begun_by_it, reported_by, failed_at, reported_at, replaced_runs)
                        select cast(? as varchar(64)), cluster, true, reported_by, failed_at, reported_at,
                            replaced_runs + 1
                        from power_failure_run where root_id = ?""")
                .params(replacement, run)
                .update();
    }

    /** Waits for an engine that is answering a question of this run, and keeps others out until the transaction ends. */
    void lock(String run) {
        jdbc.sql("select root_id from power_failure_run where root_id = ? for update")
                .param(run)
                .query(String.class)
                .list();
    }

    /** A power failure that is not over. */
    record Outage(
            String cluster,
            Instant failedAt,
            Instant reportedAt,
            String reportedBy,
            boolean begunByIt,
            int replacedRuns) {}

    /** Returns the ongoing failure that was reported for this run or its parent. Locks it like {@link #lock}. */
    Optional<Outage> lockOutage(String run) {
        return outage(run, " for update");
    }

    /** Like {@link #lockOutage}, without the lock. */
    Optional<Outage> outage(String run) {
        return outage(run, "");
    }

    private Optional<Outage> outage(String run, String lock) {
        return jdbc.sql("select * from power_failure_run where back_at is null and " + OF_RUN_OR_PARENT + lock)
                .params(run, run)
                .query((row, index) -> new Outage(
                        row.getString("cluster"),
                        row.getObject("failed_at", OffsetDateTime.class).toInstant(),
                        row.getObject("reported_at", OffsetDateTime.class).toInstant(),
                        row.getString("reported_by"),
                        row.getBoolean("begun_by_it"),
                        row.getInt("replaced_runs")))
                .optional();
    }

    /** Whether a failure was reported for this run or its parent, over or not. */
    boolean contains(String run) {
        return !jdbc.sql("select root_id from power_failure_run where " + OF_RUN_OR_PARENT)
                .params(run, run)
                .query(String.class)
                .list()
                .isEmpty();
    }

    /** Returns the active runs whose failure is not over, and was last reported after this time. */
    List<String> active(Instant reportedSince) {
        String sql =
                """
                select root_id from power_failure_run r where back_at is null and reported_at > ?
                and exists (select 1 from lease l where l.root_id = r.root_id)""";
        return jdbc.sql(sql)
                .param(reportedSince.atOffset(ZoneOffset.UTC))
                .query((row, index) -> row.getString(1))
                .list();
    }

    /**
     * An open user task.
     *
     * @param asker the root run that has it
     * @param isHandled whether Quiesce has looked at it, and left it to people
     */
    record OpenTask(String id, String key, String asker, boolean isClaimed, boolean isHandled) {}

    /** Returns the open tasks of any run and of its children, oldest first. */
    List<OpenTask> tasksOf(String run) {
        String sql =
                """
                select t.id, t.element, t.run, t.assignee is not null, %s from %s t
                where t.run = ? or t.run in (select child_id from child_run where parent_id = ?)
                order by t.since, t.id""";
        return jdbc.sql(sql.formatted(IS_HANDLED, EngineViews.TASKS))
                .params(run, run)
                .query((row, index) -> new OpenTask(
                        row.getString(1),
                        String.valueOf(row.getString(2)),
                        row.getString(3),
                        row.getBoolean(4),
                        row.getBoolean(5)))
                .list();
    }

    /** Records that the cluster's power is back. Returns the runs, active or not, for which it was still out. */
    List<String> back(String cluster, String person) {
        // the lock waits for an engine that is taking a question just now
        List<String> affected = jdbc.sql(
                        "select root_id from power_failure_run where cluster = ? and back_at is null for update")
                .param(cluster)
                .query(String.class)
                .list();
        for (String run : affected) {
            jdbc.sql("update power_failure_run set reported_by = ?, back_at = ? where root_id = ?")
                    .params(person, now(), run)
                    .update();
            reopenQuestions(run);
        }
        return affected;
    }

    private void reopenQuestions(String run) {
        jdbc.sql("delete from power_failure_question where root_id = ?")
                .param(run)
                .update();
    }

    /** Returns the cluster's latest run for which a power failure was reported. */
    Optional<PowerFailureRun> latest(String cluster) {
        return jdbc.sql(
                        """
                        select * from power_failure_run where cluster = ?
                        order by reported_at desc, replaced_runs desc fetch first 1 rows only""")
                .param(cluster)
                .query((row, index) -> new PowerFailureRun(
                        row.getString("root_id"),
                        row.getObject("reported_at", OffsetDateTime.class).toInstant(),
                        PowerFailureRows.instantOrNull(row, "back_at")))
                .optional();
    }

    /** Returns the open questions that no engine has handled yet, oldest first. */
    List<PowerFailureQuestion> questions() {
        return openQuestions("not " + IS_HANDLED, now().minus(PowerFailure.MAX_SILENCE));
    }

    @Override
    public Set<String> pendingTasks() {
        return questions().stream().map(PowerFailureQuestion::task).collect(Collectors.toSet());
    }

    /**
     * Returns the plans that were left to people and that nobody has claimed, while the power is still out. Leaves out
     * runs that a person started, and runs that have replaced {@code maxReplacements} others.
     */
    List<PowerFailureQuestion> unansweredPlans(Instant reportedSince, int maxReplacements) {
        String condition = IS_HANDLED
                + " and t.element = ? and t.assignee is null and c.child_id is null"
                + " and r.begun_by_it and r.back_at is null and r.replaced_runs < ?";
        return openQuestions(
                condition, reportedSince.atOffset(ZoneOffset.UTC), AnswerInAdvance.APPROVE_PLAN, maxReplacements);
    }

    private List<PowerFailureQuestion> openQuestions(String condition, Object... values) {
        return jdbc.sql(OPEN_QUESTIONS.formatted(EngineViews.TASKS, condition))
                .params(values)
                .query((row, index) ->
                        question(row, row.getString("asker"), row.getString("task"), row.getString("name")))
                .list();
    }

    private static PowerFailureQuestion question(ResultSet row, String asker, String task, String name)
            throws SQLException {
        return new PowerFailureQuestion(
                row.getString("root_id"),
                asker,
                task,
                name,
                row.getBoolean("begun_by_it"),
                row.getString("reported_by"),
                row.getObject("failed_at", OffsetDateTime.class).toInstant(),
                row.getObject("reported_at", OffsetDateTime.class).toInstant(),
                PowerFailureRows.instantOrNull(row, "back_at"));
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
                .query((row, index) -> question(row, question.asker(), question.task(), question.name()))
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
