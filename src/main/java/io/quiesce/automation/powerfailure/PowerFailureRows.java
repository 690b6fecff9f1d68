package io.quiesce.automation.powerfailure;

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

/** Stores the latest power failure of each cluster. */
@Component
final class PowerFailureRows {

    private final JdbcClient jdbc;
    private final Clock clock;

    PowerFailureRows(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    Optional<PowerFailure> of(String cluster) {
        return select("cluster = ?", cluster).optional();
    }

    List<PowerFailure> unsettled() {
        return select("settled = ?", false).list();
    }

    /** Locks the cluster's row, so that new reports and the battery loop wait until the caller's transaction ends. */
    void lock(String cluster) {
        select("cluster = ? for update", cluster).list();
    }

    private JdbcClient.MappedQuerySpec<PowerFailure> select(String condition, Object value) {
        return jdbc.sql("select * from power_failure where " + condition)
                .param(value)
                .query((row, index) -> new PowerFailure(
                        row.getString("cluster"),
                        row.getString("reported_by"),
                        instant(row, "failed_at"),
                        instant(row, "reported_at"),
                        instantOrNull(row, "refused_at"),
                        instantOrNull(row, "back_at"),
                        row.getBoolean("in_doubt"),
                        row.getBoolean("settled"),
                        row.getLong("version")));
    }

    /** Records a report. It begins a new failure if the last one is over or in doubt. Call it outside a transaction. */
    void report(String cluster, String person) {
        Optional<PowerFailure> latest = of(cluster);
        Optional<PowerFailure> same =
                latest.filter(failure -> failure.isOngoing(clock.instant()) && !failure.isInDoubt());
        OffsetDateTime now = OffsetDateTime.now(clock);
        String sql = latest.isPresent()
                ? """
                update power_failure set failed_at = ?, reported_at = ?, reported_by = ?, refused_at = null,
                back_at = null, in_doubt = false, settled = (settled or ?), version = version + 1 where cluster = ?"""
                : "insert into power_failure (failed_at, reported_at, reported_by, settled, cluster) values (?, ?, ?, ?, ?)";
        try {
            // a new failure is stored as settled, so that the timer skips it and the caller reacts to it first
            jdbc.sql(sql)
                    .param(same.map(failure -> failure.failedAt().atOffset(ZoneOffset.UTC))
                            .orElse(now))
                    .params(now, person, same.isEmpty(), cluster)
                    .update();
        } catch (DuplicateKeyException concurrentReport) {
            report(cluster, person);
        }
    }

    /**
     * Reserves the next reaction to this failure for the caller. Returns false if a report or another engine has
     * changed the row since it was read.
     */
    boolean claim(PowerFailure failure, boolean settles) {
        return update("settled = ? where cluster = ? and version = ?", settles, failure.cluster(), failure.version());
    }

    /** Counts the last report as the first of a new failure. */
    void renew(String cluster) {
        update("failed_at = reported_at where cluster = ?", cluster);
    }

    /** Marks it as uncertain whether the power is still out. Does nothing if there is a newer report. */
    void doubt(PowerFailure failure) {
        update(
                "in_doubt = true where cluster = ? and reported_at = ?",
                failure.cluster(),
                failure.reportedAt().atOffset(ZoneOffset.UTC));
    }

    /** Records that a report which named this cluster was refused, for this cluster or another. */
    void refused(String cluster) {
        update("refused_at = ? where cluster = ?", OffsetDateTime.now(clock), cluster);
    }

    /** Records that the power is back. Returns false if it was not out. */
    boolean back(String cluster, String person) {
        String change = "back_at = ?, reported_by = ?, settled = false where cluster = ? and back_at is null";
        return update(change, OffsetDateTime.now(clock), person, cluster);
    }

    private boolean update(String change, Object... values) {
        String sql = "update power_failure set version = version + 1, " + change;
        return jdbc.sql(sql).params(values).update() > 0;
    }

    static Instant instant(ResultSet row, String column) throws SQLException {
        return row.getObject(column, OffsetDateTime.class).toInstant();
    }

    static @Nullable Instant instantOrNull(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
