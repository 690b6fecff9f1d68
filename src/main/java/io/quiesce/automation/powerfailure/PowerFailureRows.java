package io.quiesce.automation.powerfailure;

import io.quiesce.core.database.SqlClient;
import io.quiesce.run.execution.Downtime;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the latest power failure of each cluster. */
@Component
final class PowerFailureRows {

    private static final String SELECT = """
            select cluster, reported_by, failed_at, reported_at, back_at, keeps_load, in_doubt as is_in_doubt,
                settled as is_settled, version from power_failure\s""";

    private final SqlClient database;
    private final Clock clock;

    PowerFailureRows(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    Optional<PowerFailure> find(String cluster) {
        return database.sql(SELECT + "where cluster = ?", cluster).optional(PowerFailure.class);
    }

    List<PowerFailure> findUnsettled() {
        return database.sql(SELECT + "where settled = ?", false).list(PowerFailure.class);
    }

    /** Locks the cluster's row, so that new reports and the battery loop wait until the caller's transaction ends. */
    void lock(String cluster) {
        database.sql(SELECT + "where cluster = ? for update", cluster).list(PowerFailure.class);
    }

    /** Records a report. It begins a new failure if the last one is over or in doubt. Call it outside a transaction. */
    void report(String cluster, String person) {
        Optional<PowerFailure> latest = find(cluster);
        Optional<PowerFailure> same =
                latest.filter(failure -> failure.isOngoing(clock.instant()) && !failure.isInDoubt());
        Instant now = clock.instant();
        String sql = latest.isPresent()
                ? """
                update power_failure set failed_at = ?, reported_at = ?, reported_by = ?,
                back_at = null, in_doubt = false, settled = (settled or ?), version = version + 1 where cluster = ?"""
                : "insert into power_failure (failed_at, reported_at, reported_by, settled, cluster) values (?, ?, ?, ?, ?)";
        try {
            // a new failure is stored as settled, so that the timer skips it and the caller reacts to it first
            database.update(sql, same.map(PowerFailure::failedAt).orElse(now), now, person, same.isEmpty(), cluster);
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
    void markInDoubt(PowerFailure failure) {
        update("in_doubt = true where cluster = ? and reported_at = ?", failure.cluster(), failure.reportedAt());
    }

    /** Whatever was reported during a downtime is lost, so no earlier report may start or approve anything. */
    @EventListener(Downtime.class)
    void markAllInDoubt() {
        update("in_doubt = true where back_at is null");
    }

    /** Records that the power is back. Returns false if it was not out. */
    boolean markPowerBack(String cluster, String person, boolean keepsLoad) {
        update("keeps_load = ? where cluster = ?", keepsLoad, cluster);
        String change = "back_at = ?, reported_by = ?, settled = false where cluster = ? and back_at is null";
        return update(change, clock.instant(), person, cluster);
    }

    private boolean update(String change, Object... values) {
        String sql = "update power_failure set version = version + 1, " + change;
        return database.update(sql, values) > 0;
    }
}
