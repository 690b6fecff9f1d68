package io.quiesce.automation.powerfailure;

import io.quiesce.core.basics.Json;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores what a power failure would do to each cluster and site that is approved in advance, as a plan-only run last
 * predicted it. Uses the caller's transaction.
 */
@Component
final class OutlookRows {

    /** @param outlook null until the first check has ended */
    record Row(String name, long approval, String run, Instant startedAt, @Nullable Outlook outlook) {

        List<Outlook.Fate> fates() {
            return outlook == null ? List.of() : outlook.clusters();
        }
    }

    private final JdbcClient jdbc;
    private final Clock clock;

    OutlookRows(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    List<Row> all() {
        return jdbc.sql("select * from power_outlook").query(OutlookRows::read).list();
    }

    Optional<Row> of(String name) {
        return jdbc.sql("select * from power_outlook where name = ?")
                .param(name)
                .query(OutlookRows::read)
                .optional();
    }

    /** Returns the number of the approval that this plan-only run, or its parent, checks. */
    Optional<Long> approvalOf(String run) {
        String sql =
                "select approval from power_outlook where run_id = coalesce((select parent_id from child_run where child_id = ?), ?)";
        return jdbc.sql(sql).params(run, run).query(Long.class).optional();
    }

    /** Notes that a check begins. Returns false if another engine has begun it. Call it outside a transaction. */
    boolean claim(String name, long approval, Optional<Row> before) {
        OffsetDateTime now = OffsetDateTime.now(clock);
        if (before.isPresent()) {
            return jdbc.sql("update power_outlook set approval = ?, started_at = ? where name = ? and started_at = ?")
                            .params(
                                    approval,
                                    now,
                                    name,
                                    before.get().startedAt().atOffset(ZoneOffset.UTC))
                            .update()
                    == 1;
        }
        try {
            return jdbc.sql("insert into power_outlook (name, approval, run_id, started_at) values (?, ?, '', ?)")
                            .params(name, approval, now)
                            .update()
                    == 1;
        } catch (DuplicateKeyException anotherEngineWasFaster) {
            return false;
        }
    }

    void started(String name, String run) {
        jdbc.sql("update power_outlook set run_id = ? where name = ?")
                .params(run, name)
                .update();
    }

    /** Makes the next check due at once. */
    void outdate(String name) {
        jdbc.sql("update power_outlook set started_at = ? where name = ?")
                .params(Instant.EPOCH.atOffset(ZoneOffset.UTC), name)
                .update();
    }

    void keep(String name, Outlook outlook) {
        jdbc.sql("update power_outlook set body = ? where name = ?")
                .params(Json.write(outlook), name)
                .update();
    }

    boolean remove(String name) {
        return jdbc.sql("delete from power_outlook where name = ?").param(name).update() == 1;
    }

    private static Row read(ResultSet row, int index) throws SQLException {
        String body = row.getString("body");
        return new Row(
                row.getString("name"),
                row.getLong("approval"),
                row.getString("run_id"),
                row.getObject("started_at", OffsetDateTime.class).toInstant(),
                body == null ? null : Json.read("an outlook", body, Outlook.class));
    }
}
