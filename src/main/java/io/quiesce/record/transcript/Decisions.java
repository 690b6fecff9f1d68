package io.quiesce.record.transcript;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlTimes;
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
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;
import org.springframework.stereotype.Component;

/** Stores the decisions of runs, and tells steps what people skipped, retried or forced. Thread-safe. */
@Component
public final class Decisions {

    private final JdbcClient jdbc;
    private final Clock clock;
    private final AuditLog audit;

    public Decisions(JdbcClient jdbc, Clock clock, AuditLog audit) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.audit = audit;
    }

    /** Records an answer in the caller's transaction, so it is stored only if it takes effect. */
    public void record(Answer answer) {
        record(answer, UnaryOperator.identity());
    }

    /** @param addition adds details to the audit event that the answer itself lacks */
    public void record(Answer answer, UnaryOperator<AuditEvent> addition) {
        KeyHolder no = new GeneratedKeyHolder();
        AnsweredTask task = answer.task();
        DecisionScope scope = answer.scope();
        String sql = """
                insert into decision (root_id, instance_id, task_id, task, question, person, decided_at, choice,
                    comment_text, shown, step, objects, unclear, force_request, choice_label)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";
        jdbc.sql(sql)
                .params(task.runId(), task.instanceId(), task.id())
                .params(task.question().idAt(task.element()), task.question().value())
                .params(answer.person(), SqlTimes.toParameter(clock.instant()), answer.choice())
                .params(Transcript.cut(answer.comment()), answer.shown(), scope.step())
                .params(Json.write(new TreeSet<>(scope.objects())), Json.write(new TreeSet<>(scope.unclear())))
                .param(answer.forceRequest().orElse(null))
                .param(Transcript.cut(answer.label()))
                .update(no, "no");
        new RunWords(jdbc).save(task.runId(), SearchWords.extractWithNumbers(answer.comment()));
        DecisionEvents events = new DecisionEvents(jdbc, task.runId(), findByRun(task.runId())).quotingWhatWasShown();
        audit.record(addition.apply(
                events.toEvent(Objects.requireNonNull(no.getKey()).longValue()).event()));
    }

    /** Returns a run's decisions, oldest first. An answer at <i>Confirm force</i> is part of the decision it is about. */
    public List<Decision> findByRun(String runId) {
        String sql = """
                select task_id, question, person, decided_at, choice, step, objects, unclear, confirm_task_id,
                    confirmed_by, left(force_request, 1) as force_request
                from decision where root_id = ? and question <> ? order by no""";
        return jdbc.sql(sql)
                .params(runId, Question.CONFIRM_FORCE.value())
                .query(Decisions::read)
                .list();
    }

    /** Returns the run's latest decision that matches. */
    public Optional<Decision> findLatest(String runId, Predicate<Decision> wanted) {
        return findByRun(runId).stream().filter(wanted).reduce((earlier, later) -> later);
    }

    /** Returns the run's latest decision about one of these step beans. */
    public Optional<Decision> findLatestAbout(String runId, Set<String> steps) {
        return findLatest(runId, decision -> steps.contains(decision.step()));
    }

    /** Returns the objects whose failure a person skipped, at any step. */
    public Set<String> skipped(String runId) {
        return objects(runId, decision -> decision.is(Decision.SKIP));
    }

    /** Returns the objects whose failure a person skipped at one of these step beans. */
    public Set<String> skipped(String runId, Set<String> steps) {
        return objects(runId, decision -> decision.is(Decision.SKIP) && steps.contains(decision.step()));
    }

    /** Returns all objects that the matching decisions cover. */
    public Set<String> objects(String runId, Predicate<Decision> wanted) {
        return findByRun(runId).stream()
                .filter(wanted)
                .flatMap(decision -> decision.objects().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Returns the objects on which a failed step had an unknown effect, and for which a person still chose to retry.
     * The step is the one that {@code workId} runs. Empty unless the retry is the latest decision about that step.
     */
    public Set<String> retriedUnclear(String runId, String workId) {
        Set<String> step = jdbc.sql("select bean from work where id = ?")
                .param(workId)
                .query(String.class)
                .set();
        return findLatestAbout(runId, step)
                .filter(decision -> decision.is(Decision.RETRY))
                .map(Decision::unclear)
                .orElse(Set.of());
    }

    /** Returns the confirmed decision for this force, unless people have decided about the same objects again since. */
    public Optional<Decision> findConfirmed(String runId, String choice) {
        Decision current = null;
        for (Decision decision : findByRun(runId)) {
            if (decision.choice().equals(choice)
                    || (current != null && current.step().equals(decision.step()))) {
                current = decision;
            }
        }
        return Optional.ofNullable(current).filter(decision -> decision.isConfirmed(choice));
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
