package io.quiesce.automation.schedule;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores when each entry of a schedule was last due. Thread-safe; works in the caller's transaction. */
@Component
final class ScheduleRows {

    private final JdbcClient jdbc;

    ScheduleRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Map<Subject, Instant> all() {
        Map<Subject, Instant> all = new HashMap<>();
        jdbc.sql("select cluster, runbook, node, last_at from schedule").query(row -> {
            all.put(
                    new Subject(row.getString(1), row.getString(2), row.getString(3)),
                    row.getObject(4, OffsetDateTime.class).toInstant());
        });
        return all;
    }

    /** Call it outside a transaction. */
    void add(Subject subject, Instant last) {
        try {
            jdbc.sql("insert into schedule (cluster, runbook, node, last_at) values (?, ?, ?, ?)")
                    .params(subject.key())
                    .param(last.atOffset(ZoneOffset.UTC))
                    .update();
        } catch (DuplicateKeyException raced) {
            // another engine has added it, and its time counts
        }
    }

    /** Moves the entry on to {@code now}. Returns false if another engine has done so since {@code last} was read. */
    boolean claim(Subject subject, Instant last, Instant now) {
        return jdbc.sql(
                                "update schedule set last_at = ? where cluster = ? and runbook = ? and node = ? and last_at = ?")
                        .param(now.atOffset(ZoneOffset.UTC))
                        .params(subject.key())
                        .param(last.atOffset(ZoneOffset.UTC))
                        .update()
                == 1;
    }
}
