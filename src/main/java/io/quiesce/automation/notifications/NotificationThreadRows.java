package io.quiesce.automation.notifications;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the notification threads, in the table {@code matter}. Joins the engine's tables to see whether the question
 * or incident behind a thread is still open.
 */
@Component
final class NotificationThreadRows {

    private static final Logger log = LoggerFactory.getLogger(NotificationThreadRows.class);

    private static final String QUESTIONS = """
            select run, id as subject, since from %s t
            where not exists (select 1 from matter m where m.subject = t.id)
            order by since""".formatted(EngineViews.TASKS);

    /** Ignores read-only runs: they end by themselves after an incident, so nobody needs to be notified. */
    private static final String INCIDENTS = """
            select run, id as subject, since from %s i
            where run is not null and not exists (select 1 from matter m where m.subject = i.id)
                and not exists (select 1 from read_only_run r where r.root_id = i.run)
            order by since""".formatted(EngineViews.INCIDENTS);

    /** Cleaning up after a deleted run is no step of a diagram, so it has no incident. */
    private static final String CLEAN_UPS = """
            select w.root_id as run, w.id as subject, w.created_at as since from work w
            where w.state = 'STUCK' and w.activity_instance_id is null
              and not exists (select 1 from matter m where m.subject = w.id)""";

    /** Skips threads without {@code due_at}. They are questions of {@link GroupNotifier}, which have no task. */
    private static final String GONE = """
            select no, root_id as run, kind, subject, since, times_told from matter m
            where m.over_at is null and m.due_at is not null
              and not exists (select 1 from %s t where t.id = m.subject)
              and not exists (select 1 from %s i where i.id = m.subject)
              and not exists (select 1 from work w where w.id = m.subject and w.state = 'STUCK')""".formatted(EngineViews.TASKS, EngineViews.INCIDENTS);

    private static final String SELECT = "select no, root_id as run, kind, subject, since, times_told from matter ";

    private final SqlClient database;

    NotificationThreadRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * Records the end of a run in the caller's transaction. Ignores read-only runs, and child runs, whose series sends
     * one notification when it ends. A second call changes nothing and does not throw.
     */
    void recordEnd(String run, Instant now) {
        String silent = """
                select (select count(*) from read_only_run where root_id = :run)
                    + (select count(*) from child_run where child_id = :run)""";
        if (findBySubject(run).isEmpty()
                && database.sql(silent).param("run", run).single(Long.class) == 0) {
            insert(NotificationKind.END, run, run, now, now, now);
        }
    }

    /**
     * Like {@link #recordEnd}, but the caller queues the notifications. Returns empty if the subject is already known.
     */
    Optional<NotificationThread> recordOnce(NotificationKind kind, String subject, String run, Instant now) {
        if (findBySubject(subject).isPresent()) {
            return Optional.empty();
        }
        insert(kind, run, subject, now, null, now);
        return findBySubject(subject);
    }

    /** Records a question that belongs to no run. The caller queues the notifications and later closes the thread. */
    NotificationThread recordAppeal(String subject, Instant now) {
        insert(NotificationKind.QUESTION, "", subject, now, null, null);
        return findBySubject(subject).orElseThrow();
    }

    Optional<NotificationThread> findBySubject(String subject) {
        String sql = SELECT + "where subject = ?";
        return database.sql(sql, subject).optional(NotificationThread.class);
    }

    /** Opens a thread for each new question, incident and stuck clean-up. */
    void recordNew(Instant now) {
        recordNew(NotificationKind.QUESTION, QUESTIONS, now);
        recordNew(NotificationKind.STUCK, INCIDENTS, now);
        recordNew(NotificationKind.STUCK, CLEAN_UPS, now);
    }

    private void recordNew(NotificationKind kind, String query, Instant now) {
        record NewThread(String run, String subject, Instant since) {}
        List<NewThread> threads = database.sql(query).list(NewThread.class);
        for (NewThread found : threads) {
            try {
                insert(kind, found.run(), found.subject(), found.since(), now, null);
            } catch (DuplicateKeyException anotherEngineWasFaster) {
                log.debug("another engine has found {} at the same moment", found.subject());
            }
        }
    }

    private void insert(
            NotificationKind kind,
            String run,
            String subject,
            Instant since,
            @Nullable Instant due,
            @Nullable Instant over) {
        String sql = """
                insert into matter (root_id, kind, subject, since, times_told, due_at, over_at)
                values (?, ?, ?, ?, 0, ?, ?)""";
        database.update(sql, run, kind, subject, since, due, over);
    }

    /** Returns the open threads whose task, incident or stuck clean-up is gone. */
    List<NotificationThread> findResolved() {
        return database.sql(GONE).list(NotificationThread.class);
    }

    /** Returns the threads for which a notification is due, oldest first. */
    List<NotificationThread> findDue(Instant now) {
        String sql = SELECT + "where due_at <= ? order by since, no";
        return database.sql(sql, now).list(NotificationThread.class);
    }

    /** Counts one notification and sets the time of the next. Returns false if another engine was faster. */
    boolean countNotification(NotificationThread thread, @Nullable Instant next) {
        String sql = """
                update matter set times_told = times_told + 1, due_at = ?
                where no = ? and times_told = ? and due_at is not null""";
        return database.update(sql, next, thread.no(), thread.timesTold()) == 1;
    }

    /** Closes the thread. Returns false if it was already closed, for example by another engine. */
    boolean close(NotificationThread thread, Instant now) {
        String sql = "update matter set over_at = ?, due_at = null where no = ? and over_at is null";
        return database.update(sql, now, thread.no()) == 1;
    }

    /**
     * A question that is open.
     *
     * @param takenBy empty if nobody has claimed it
     */
    record UnansweredTask(String name, String takenBy) {}

    Optional<UnansweredTask> findQuestion(String task) {
        String sql =
                "select name, coalesce(assignee, '') as taken_by from %s t where id = ?".formatted(EngineViews.TASKS);
        return database.sql(sql, task).optional(UnansweredTask.class);
    }

    List<String> candidateGroups(String task) {
        return candidates(task, "group_id");
    }

    List<String> candidatePeople(String task) {
        return candidates(task, "user_id");
    }

    private List<String> candidates(String task, String column) {
        String sql = "select distinct %1$s from %2$s c where task = ? and %1$s is not null order by %1$s"
                .formatted(column, EngineViews.CANDIDATES);
        return database.sql(sql, task).list(String.class);
    }

    /**
     * The reason why a step or a clean-up is stuck.
     *
     * @param diagram the id of the process definition; empty for a clean-up, which is not a step of a diagram
     * @param activity the id of the step, or "Cleaning up"
     */
    record StuckCause(Optional<String> diagram, String activity, String problem) {}

    Optional<StuckCause> findStuckCause(String subject) {
        String sql = """
                select definition_id, element, message from %s i where i.id = :subject
                union all
                select '', 'Cleaning up', coalesce(w.problem, '') from work w where w.id = :subject""".formatted(EngineViews.INCIDENTS);
        return database
                .sql(sql)
                .param("subject", subject)
                .list((row, index) -> new StuckCause(
                        Optional.of(row.getString(1)).filter(id -> !id.isEmpty()), row.getString(2), row.getString(3)))
                .stream()
                .findFirst();
    }

    /** Returns a sentence with the person and the choice; empty if the question closed without an answer. */
    Optional<String> findAnswer(String task) {
        return database.sql("select person, choice from decision where task_id = ? order by no desc limit 1", task)
                .optional((row, index) -> (row.getString(1) + " answered: " + row.getString(2)).strip());
    }
}
