package io.quiesce.automation.status;

import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.Map;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores when each entry of a schedule was last due. Thread-safe; works in the caller's transaction. */
@Component
final class ScheduleRows {

    private final SqlClient database;

    ScheduleRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    Map<ScheduleKey, Instant> findAll() {
        return database.sql("select cluster, runbook, node, last_at from schedule")
                .toMap(ScheduleKey.class, Instant.class);
    }

    /** Call it outside a transaction. */
    void add(ScheduleKey scheduleKey, Instant last) {
        try {
            database.update(
                    "insert into schedule (cluster, runbook, node, last_at) values (?, ?, ?, ?)",
                    scheduleKey.cluster(),
                    scheduleKey.runbook(),
                    scheduleKey.node(),
                    last);
        } catch (DuplicateKeyException raced) {
            // another engine has added it, and its time counts
        }
    }

    /** Moves the entry on to {@code now}. Returns false if another engine has done so since {@code last} was read. */
    boolean claim(ScheduleKey scheduleKey, Instant last, Instant now) {
        String sql = "update schedule set last_at = ? where cluster = ? and runbook = ? and node = ? and last_at = ?";
        return database.update(sql, now, scheduleKey.cluster(), scheduleKey.runbook(), scheduleKey.node(), last) == 1;
    }
}
