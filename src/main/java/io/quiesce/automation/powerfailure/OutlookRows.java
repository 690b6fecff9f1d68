package io.quiesce.automation.powerfailure;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores what a power failure would do to each cluster and site that is approved in advance, as a plan-only run last
 * predicted it. Uses the caller's transaction.
 */
@Component
final class OutlookRows {

    /** @param outlook null until the first check has ended */
    record Row(
            String name,
            long approval,
            String run,
            Instant startedAt,
            @Nullable Outlook outlook) {

        List<Outlook.ClusterPrediction> fates() {
            return outlook == null ? List.of() : outlook.clusters();
        }
    }

    private static final String SELECT =
            "select name, approval, run_id as run, started_at, body as outlook from power_outlook ";

    private static final RowMapper<Row> MAPPER =
            RecordMapper.of(Row.class, Map.of("outlook", json -> Json.read("an outlook", json, Outlook.class)));

    private final SqlClient database;
    private final Clock clock;

    OutlookRows(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    List<Row> findAll() {
        return database.sql(SELECT).list(MAPPER);
    }

    Optional<Row> find(String name) {
        return database.sql(SELECT + "where name = ?", name).optional(MAPPER);
    }

    /** Returns the number of the approval that this plan-only run, or its parent, checks. */
    Optional<Long> findApproval(String run) {
        String sql =
                "select approval from power_outlook where run_id = coalesce((select parent_id from child_run where child_id = ?), ?)";
        return database.sql(sql, run, run).optional(Long.class);
    }

    /** Notes that a check begins. Returns false if another engine has begun it. Call it outside a transaction. */
    boolean claim(String name, long approval, Optional<Row> before) {
        Instant now = clock.instant();
        if (before.isPresent()) {
            return database.update(
                            "update power_outlook set approval = ?, started_at = ? where name = ? and started_at = ?",
                            approval,
                            now,
                            name,
                            before.get().startedAt())
                    == 1;
        }
        try {
            return database.update(
                            "insert into power_outlook (name, approval, run_id, started_at) values (?, ?, '', ?)",
                            name,
                            approval,
                            now)
                    == 1;
        } catch (DuplicateKeyException anotherEngineWasFaster) {
            return false;
        }
    }

    void saveRun(String name, String run) {
        database.update("update power_outlook set run_id = ? where name = ?", run, name);
    }

    /** Makes the next check due at once. */
    void outdate(String name) {
        database.update("update power_outlook set started_at = ? where name = ?", Instant.EPOCH, name);
    }

    void save(String name, Outlook outlook) {
        database.update("update power_outlook set body = ? where name = ?", Json.write(outlook), name);
    }

    boolean remove(String name) {
        return database.update("delete from power_outlook where name = ?", name) == 1;
    }
}
