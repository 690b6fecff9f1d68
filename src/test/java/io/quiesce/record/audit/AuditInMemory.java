package io.quiesce.record.audit;

import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/** The audit log of a test's own database, without a file. */
public final class AuditInMemory {

    private AuditInMemory() {}

    public static AuditLog log(DataSource database, Clock clock) {
        return log(JdbcClient.create(database), new DataSourceTransactionManager(database), clock);
    }

    public static AuditLog log(JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock) {
        return new AuditLog(jdbc, transactions, new SiemLog(new AuditSettings("")), clock);
    }

    /** Returns all events, in the order of their numbers. */
    public static List<AuditEntry> entries(JdbcClient jdbc) {
        return jdbc.sql("select * from audit_event order by no")
                .query(AuditEntry::read)
                .list();
    }

    public static List<AuditEntry> entries(JdbcClient jdbc, AuditKind kind) {
        return entries(jdbc).stream().filter(entry -> entry.is(kind)).toList();
    }
}
