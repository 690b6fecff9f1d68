package io.quiesce.automation.powerfailure;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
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
        return jdbc.sql("select * from power_failure where cluster = ?")
                .param(cluster)
                .query((row, index) -> new PowerFailure(
                        row.getObject("failed_at", OffsetDateTime.class).toInstant(),
                        row.getObject("reported_at", OffsetDateTime.class).toInstant(),
                        instantOrNull(row, "refused_at"),
                        instantOrNull(row, "back_at")))
                .optional();
    }

    /** Records a report, and returns the ongoing or new failure that it belongs to. Call it outside a transaction. */
    PowerFailure report(String cluster) {
        Instant now = Instant.now(clock);
        Optional<PowerFailure> latest = of(cluster);
        Instant failedAt = latest.filter(failure -> failure.isOngoing(now))
                .map(PowerFailure::failedAt)
                .orElse(now);
        String sql = latest.isPresent()
                ? "update power_failure set failed_at = ?, reported_at = ?, refused_at = null, back_at = null where cluster = ?"
                : "insert into power_failure (failed_at, reported_at, cluster) values (?, ?, ?)";
        try {
            jdbc.sql(sql)
                    .params(failedAt.atOffset(ZoneOffset.UTC), now.atOffset(ZoneOffset.UTC), cluster)
                    .update();
        } catch (DuplicateKeyException concurrentReport) {
            return report(cluster);
        }
        return of(cluster).orElseThrow();
    }

    /** Counts the last report as the first of a new failure, and returns that failure. */
    PowerFailure renew(String cluster) {
        jdbc.sql("update power_failure set failed_at = reported_at where cluster = ?")
                .param(cluster)
                .update();
        return of(cluster).orElseThrow();
    }

    /** Records that a report which named this cluster was refused, for this cluster or another. */
    void refused(String cluster) {
        stamp("update power_failure set refused_at = ? where cluster = ?", cluster);
    }

    void back(String cluster) {
        stamp("update power_failure set back_at = ? where cluster = ? and back_at is null", cluster);
    }

    /** Whether the power is back. Makes {@link #back} wait until the caller's transaction ends. */
    boolean lockAndIsBack(String cluster) {
        return jdbc.sql("select back_at is not null from power_failure where cluster = ? for update")
                .param(cluster)
                .query(Boolean.class)
                .single();
    }

    private void stamp(String sql, String cluster) {
        jdbc.sql(sql)
                .params(Instant.now(clock).atOffset(ZoneOffset.UTC), cluster)
                .update();
    }

    static @Nullable Instant instantOrNull(ResultSet row, String column) throws SQLException {
        OffsetDateTime time = row.getObject(column, OffsetDateTime.class);
        return time == null ? null : time.toInstant();
    }
}
