package io.quiesce.run.approval;

import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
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

    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final AuditLog audit;
    private final Clock clock;

    Holds(JdbcClient jdbc, TransactionTemplate transaction, AuditLog audit, Clock clock) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns the holds by the names of their clusters. */
    public SortedMap<String, Hold> all() {
        SortedMap<String, Hold> all = new TreeMap<>();
        jdbc.sql("select * from cluster_hold").query(Holds::read).list().forEach(hold -> all.put(hold.cluster(), hold));
        return all;
    }

    /** Returns false if the cluster is on hold already. */
    public boolean place(String cluster, LocalDate until, String reason, String person) {
        try {
            transaction.executeWithoutResult(status -> {
                jdbc.sql(
                                "insert into cluster_hold (cluster, last_day, reason, person, placed_at) values (?, ?, ?, ?, ?)")
                        .params(cluster, until, reason, person, clock.instant().atOffset(ZoneOffset.UTC))
                        .update();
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
            Optional<Hold> held = jdbc.sql("select * from cluster_hold where cluster = ? for update")
                    .param(cluster)
                    .query(Holds::read)
                    .optional();
            held.ifPresent(hold -> {
                jdbc.sql("delete from cluster_hold where cluster = ?")
                        .param(cluster)
                        .update();
                audit.record(AuditEvent.of(AuditKind.HOLD_LIFTED, person, "Lifted the hold of " + hold.person())
                        .withCluster(cluster)
                        .withComment(reason)
                        .with("until", hold.until()));
            });
            return held.isPresent();
        }));
    }

    private static Hold read(ResultSet row, int index) throws SQLException {
        return new Hold(
                row.getString("cluster"),
                row.getObject("last_day", LocalDate.class),
                row.getString("reason"),
                row.getString("person"),
                row.getObject("placed_at", OffsetDateTime.class).toInstant());
    }
}
