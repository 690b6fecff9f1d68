package io.quiesce.automation.notifications;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The queue of messages. Each update is one statement that checks the expected state, so engines can share it. */
@Component
final class NotificationRows {

    /**
     * The state of a requeued message. It is dropped if its thread is closed, so that it cannot follow the all-clear.
     */
    private static final String REQUEUED = """
            case when stage <> 'OVER' and exists (
                select 1 from matter m
                where m.no = notice.matter_no and m.over_at is not null
                  and (m.kind not in ('END', 'ALARM', 'MESSAGE') or (m.topic is not null and notice.way = 'WEBHOOK')))
            then 'DROPPED' else 'WAITING' end""";

    private final SqlClient database;

    NotificationRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * A message that waits to be sent.
     *
     * @param deferredTo the only addresses that still lack this mail; empty if nobody has received it
     */
    record QueuedNotification(
            long no, NotificationRoute route, Notification notification, int tries, List<String> deferredTo) {}

    void insert(NotificationThread thread, NotificationRoute route, Notification notification) {
        String sql = """
                insert into notice (root_id, matter_no, way, to_groups, stage, body, state, tries, due_at)
                values (?, ?, ?, ?, ?, ?, 'WAITING', 0, ?)""";
        // PostgreSQL cannot store a zero byte in a text column, but JSON escapes that byte
        database.update(
                sql,
                thread.run(),
                thread.no(),
                route.channel(),
                String.join(",", route.groups()),
                notification.stage(),
                Json.write(notification),
                notification.at());
    }

    /** Returns the due messages, oldest first. Retries come last, so that they do not delay new messages. */
    List<QueuedNotification> findDue(Instant now) {
        String sql = """
                select no, way, to_groups, body, tries, deferred_to from notice
                where state = 'WAITING' and due_at <= ? order by tries, no fetch first 1000 rows only""";
        return database.sql(sql, now).list(this::queued);
    }

    /**
     * Claims a message for this engine. Returns false if another engine was faster, or is still sending these groups an
     * earlier message of the same thread or alarm. The all-clear must not overtake the first notification.
     */
    boolean claim(QueuedNotification notification, String engine) {
        String sql = """
                update notice set state = 'SENDING', engine = ?, claimed_at = current_timestamp, tries = tries + 1
                where no = ? and state = 'WAITING' and not exists (
                    select 1 from notice earlier
                    join matter its on its.no = earlier.matter_no
                    join matter own on own.no = its.no or own.topic = its.topic
                    where own.no = notice.matter_no and earlier.way = notice.way
                      and earlier.to_groups = notice.to_groups and earlier.no < notice.no and earlier.state = 'SENDING')""";
        return database.update(sql, engine, notification.no()) == 1;
    }

    /** Marks the message as sent. Returns false if another engine has taken it over. */
    boolean markSent(QueuedNotification notification, String engine) {
        String sql = "update notice set state = 'SENT' where no = ? and state = 'SENDING' and engine = ?";
        return database.update(sql, notification.no(), engine) == 1;
    }

    /** Schedules a retry of a failed message. Drops the message if its question or incident is already over. */
    boolean postpone(QueuedNotification notification, String engine, Instant until) {
        String sql = "update notice set due_at = ?, state = %s where no = ? and state = 'SENDING' and engine = ?";
        return database.update(sql.formatted(REQUEUED), until, notification.no(), engine) == 1;
    }

    /** Limits the further tries of a mail to these addresses. Returns false if another engine has taken it over. */
    boolean deferTo(QueuedNotification notification, String engine, List<String> addresses) {
        String sql = "update notice set deferred_to = ? where no = ? and state = 'SENDING' and engine = ?";
        return database.update(sql, String.join("\n", addresses), notification.no(), engine) == 1;
    }

    void giveUp(QueuedNotification notification, String engine) {
        String sql = "update notice set state = 'DROPPED' where no = ? and state = 'SENDING' and engine = ?";
        database.update(sql, notification.no(), engine);
    }

    /** Drops the unsent messages of a thread, because they are out of date. */
    void dropWaiting(NotificationThread thread) {
        database.update("update notice set state = 'DROPPED' where matter_no = ? and state = 'WAITING'", thread.no());
    }

    /** Requeues the messages that this engine was sending when it stopped. They may or may not have arrived. */
    int requeueOwn(String engine) {
        String sql = "update notice set state = %s where state = 'SENDING' and engine = ?";
        return database.update(sql.formatted(REQUEUED), engine);
    }

    /** Requeues messages that any engine claimed over five minutes ago (database clock). No send takes that long. */
    int requeueStale() {
        String sql = """
                update notice set state = %s
                where state = 'SENDING' and claimed_at < current_timestamp - interval '5' minute""".formatted(REQUEUED);
        return database.update(sql);
    }

    /** Returns the groups whose webhook was called for this thread, successfully or not. */
    Set<String> findCalledGroups(NotificationThread thread) {
        String sql = "select distinct to_groups from notice where matter_no = ? and way = 'WEBHOOK' and tries > 0";
        return groups(sql, thread.no());
    }

    /** Returns the groups that were sent any notification about this run or its children, successfully or not. */
    Set<String> findNotifiedGroups(String run) {
        String sql = """
                select to_groups from notice where root_id = ? and tries > 0
                union select to_groups from child_run join notice on root_id = child_id where parent_id = ? and tries > 0""";
        return groups(sql, run, run);
    }

    private Set<String> groups(String query, Object... keys) {
        Set<String> groups = new TreeSet<>();
        database.sql(query, keys).list(String.class).forEach(each -> groups.addAll(List.of(each.split(","))));
        return groups;
    }

    Optional<Notification> findLatest(NotificationThread thread) {
        String sql = "select body from notice where matter_no = ? order by no desc fetch first 1 rows only";
        return database.sql(sql, thread.no()).optional(String.class).map(this::read);
    }

    private QueuedNotification queued(ResultSet row, int index) throws SQLException {
        List<String> groups = List.of(row.getString("to_groups").split(","));
        NotificationRoute route = NotificationRoute.of(NotificationChannel.valueOf(row.getString("way")), groups);
        List<String> deferredTo = Objects.requireNonNullElse(row.getString("deferred_to"), "")
                .lines()
                .toList();
        return new QueuedNotification(
                row.getLong("no"), route, read(row.getString("body")), row.getInt("tries"), deferredTo);
    }

    private Notification read(String body) {
        return Json.read("a notification", body, Notification.class);
    }
}
