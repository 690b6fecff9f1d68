package io.quiesce.automation.notifications;

import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Groups messages into one alarm per cluster. Each message has its own notification thread, a row of {@code matter}.
 * The rows of an alarm have the cluster's name in the column {@code topic}.
 */
@Component
final class AlarmRows {

    private final SqlClient database;

    AlarmRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * An alarm that is not resolved yet.
     *
     * @param subject the subject of its first message
     * @param run the run of its latest message; empty if that has none
     */
    record OpenAlarm(String cluster, String subject, Instant since, String run) {}

    Optional<OpenAlarm> findOpen(String cluster) {
        String sql = """
                select topic as cluster, subject, since, root_id as run from matter where topic = ? and over_at is null
                    order by no""";
        List<OpenAlarm> messages = database.sql(sql, cluster).list(OpenAlarm.class);
        return messages.stream()
                .reduce((first, later) -> new OpenAlarm(cluster, first.subject(), first.since(), later.run()));
    }

    /** Makes the message a part of the cluster's open alarm. */
    void add(String cluster, NotificationThread message) {
        database.update("update matter set topic = ?, over_at = null where no = ?", cluster, message.no());
    }

    /** Adds the message that resolves the alarm. */
    void addClosed(String cluster, NotificationThread message) {
        database.update("update matter set topic = ? where no = ?", cluster, message.no());
    }

    /** Closes an alarm that nobody resolved, if its latest message is older than {@code before}. */
    void expire(String cluster, Instant before, Instant now) {
        String sql = "select count(*) from matter where topic = ? and over_at is null and since >= ?";
        long recent = database.sql(sql, cluster, before).single(Long.class);
        if (recent == 0) {
            close(cluster, now);
        }
    }

    /**
     * Closes the cluster's alarm, and drops the retries of its webhook calls, which would fire the alert again.
     *
     * @return false if no alarm was open, for example because another engine was faster
     */
    boolean close(String cluster, Instant now) {
        int closed = database.update("update matter set over_at = ? where topic = ? and over_at is null", now, cluster);
        database.update("""
                update notice set state = 'DROPPED'
                where state = 'WAITING' and way = 'WEBHOOK' and stage <> 'OVER'
                  and matter_no in (select no from matter where topic = ?)""", cluster);
        return closed > 0;
    }

    /** Returns the clusters whose open alarm was last about a run that has since ended. */
    List<String> findClustersWithEndedRun() {
        String sql = """
                select m.topic from matter m
                where m.topic is not null and m.over_at is null and m.root_id <> ''
                  and not exists (select 1 from matter later where later.topic = m.topic and later.no > m.no)
                  and not exists (select 1 from run r where r.id = m.root_id and r.ended_at is null)""";
        return database.sql(sql).list(String.class);
    }
}
