package io.quiesce.run.lock;

import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Stores the holds that people have placed on maintenance, at most one for each cluster. The caller checks the person's
 * permission. Thread-safe.
 */
@Component
public final class Holds {

    private static final String SELECT =
            "select cluster, last_day as until, reason, person, placed_at from cluster_hold ";

    private final SqlClient database;
    private final TransactionTemplate transaction;
    private final AuditLog audit;
    private final Clock clock;

    Holds(JdbcClient jdbc, TransactionTemplate transaction, AuditLog audit, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.transaction = transaction;
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns the holds by the names of their clusters. */
    public SortedMap<String, Hold> findAll() {
        return new TreeMap<>(database.sql(SELECT).toMap(String.class, Hold.class));
    }

    /** Returns false if the cluster is on hold already. */
    public boolean place(String cluster, LocalDate until, String reason, String person) {
        try {
            transaction.executeWithoutResult(status -> {
                database.update(
                        "insert into cluster_hold (cluster, last_day, reason, person, placed_at) values (?, ?, ?, ?, ?)",
                        cluster,
                        until,
                        reason,
                        person,
                        clock.instant());
                audit.record(AuditEvent.of(AuditKind.HOLD_SET, person, "Placed a hold until " + until)
                        .withCluster(cluster)
                        .withComment(reason)
                        .with("until", until));
            });
            return true;
        } catch (DuplicateKeyException onHold) {
            return false;
        }
    }

    /** Returns false if the cluster is not on hold. */
    public boolean lift(String cluster, String reason, String person) {
        return Boolean.TRUE.equals(transaction.execute(status -> {
            Optional<Hold> held = database.sql(SELECT + "where cluster = ? for update", cluster)
                    .optional(Hold.class);
            held.ifPresent(hold -> {
                database.update("delete from cluster_hold where cluster = ?", cluster);
                audit.record(AuditEvent.of(AuditKind.HOLD_LIFTED, person, "Lifted the hold of " + hold.person())
                        .withCluster(cluster)
                        .withComment(reason)
                        .with("until", hold.until()));
            });
            return held.isPresent();
        }));
    }
}
