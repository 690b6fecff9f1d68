package io.quiesce.record.transcript;

import static io.quiesce.record.transcript.TestRows.migratedDatabase;

import java.time.Clock;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** The records that runs keep for later runs, in a database of their own. */
public final class RunMemosInMemory {

    private RunMemosInMemory() {}

    public static RunMemos at(Clock clock) {
        DataSource database = migratedDatabase();
        JdbcClient jdbc = JdbcClient.create(database);
        DataSourceTransactionManager transactions = new DataSourceTransactionManager(database);
        return new RunMemos(jdbc, transactions, clock, TranscriptsInMemory.transcript(jdbc, transactions, clock));
    }
}
