package io.quiesce.record.transcript;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.Decision.Confirmation;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the decisions of runs. Thread-safe. */
@Component
public final class Decisions {

    private final JdbcClient jdbc;
    private final SqlClient database;
    private final Clock clock;
    private final AuditLog audit;

    public Decisions(JdbcClient jdbc, Clock clock, AuditLog audit) {
        this.jdbc = jdbc;
        this.database = new SqlClient(jdbc);
        this.clock = clock;
        this.audit = audit;
    }

    /** Records an answer in the caller's transaction, so it is stored only if it takes effect. */
    public void record(Answer answer) {
        record(answer, UnaryOperator.identity());
    }

    /** @param addition adds details to the audit event that the answer itself lacks */
    public void record(Answer answer, UnaryOperator<AuditEvent> addition) {

        AnsweredTask task = answer.task();
        DecisionScope scope = answer.scope();
        String sql = """
                insert into decision (root_id, instance_id, task_id, task, question, person, decided_at, choice,
                    comment_text, shown, step, objects, unclear, force_request, choice_label)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";
        long number = database.insertNumbered(
                sql,
                task.runId(),
                task.instanceId(),
                task.id(),
                task.question().idAt(task.element()),
                task.question().value(),
                answer.person(),
                clock.instant(),
                answer.choice(),
                Transcript.cut(answer.comment()),
                answer.shown(),
                scope.step(),
                Json.write(new TreeSet<>(scope.objects())),
                Json.write(new TreeSet<>(scope.unclear())),
                answer.forceRequest().orElse(null),
                Transcript.cut(answer.label()));
        new RunWords(jdbc).save(task.runId(), SearchWords.extractWithNumbers(answer.comment()));
        DecisionEvents events = new DecisionEvents(jdbc, task.runId(), findByRun(task.runId())).quotingWhatWasShown();
        audit.record(addition.apply(events.toEvent(number).event()));
    }

    /** Returns a run's decisions, oldest first. An answer at <i>Confirm force</i> is part of the decision it is about. */
    public List<Decision> findByRun(String runId) {
        String sql = """
                select task_id, question, person, decided_at, choice, step, objects, unclear, confirm_task_id,
                    confirmed_by, left(force_request, 1) as force_request
                from decision where root_id = ? and question <> ? order by no""";
        return database.sql(sql, runId, Question.CONFIRM_FORCE.value()).list(Decisions::read);
    }

    public RunDecisions forRun(String runId) {
        return new RunDecisions(findByRun(runId));
    }

    /**
     * Returns the objects on which a failed step had an unknown effect, and for which a person still chose to retry.
     * The step is the one that {@code workId} runs. Empty unless the retry is the latest decision about that step.
     */
    public Set<String> retriedUnclear(String runId, String workId) {
        Set<String> step =
                database.sql("select bean from work where id = ?", workId).set(String.class);
        return forRun(runId)
                .findLatestAbout(step)
                .filter(decision -> decision.is(Decision.RETRY))
                .map(Decision::unclear)
                .orElse(Set.of());
    }

    public static Decision read(ResultSet row, int index) throws SQLException {
        return read(
                row,
                Question.named(row.getString("question")).orElseThrow(),
                new DecisionScope(row.getString("step"), names(row, "objects"), names(row, "unclear")));
    }

    public static Decision read(ResultSet row, Question question, DecisionScope scope) throws SQLException {
        String confirmTask = Objects.toString(row.getString("confirm_task_id"), "");
        return new Decision(
                row.getString("task_id"),
                row.getObject("decided_at", OffsetDateTime.class).toInstant(),
                question,
                row.getString("choice"),
                row.getString("person"),
                scope,
                row.getString("force_request") != null,
                Optional.ofNullable(row.getString("confirmed_by"))
                        .map(person -> new Confirmation(person, confirmTask)));
    }

    private static Set<String> names(ResultSet row, String column) throws SQLException {
        return Set.of(Json.read("the objects of a decision", row.getString(column), String[].class));
    }
}
