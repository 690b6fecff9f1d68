package io.quiesce.record.transcript;

import io.quiesce.record.audit.AuditInMemory;
import java.time.Clock;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/** The records of a test's own database. */
public final class TranscriptsInMemory {

    private TranscriptsInMemory() {}

    public static Transcript transcript(JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock) {
        return new Transcript(
                jdbc,
                transactions,
                clock,
                AuditInMemory.log(jdbc, transactions, clock),
                entries(jdbc, transactions, clock));
    }

    public static ChangeEntries entries(JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock) {
        return new ChangeEntries(jdbc, transactions, clock, event -> {});
    }

    /** Decisions begin no transaction of their own. */
    public static Decisions decisions(JdbcClient jdbc, Clock clock) {
        return new Decisions(jdbc, clock, AuditInMemory.log(jdbc, new DataSourceTransactionManager(), clock));
    }
}
