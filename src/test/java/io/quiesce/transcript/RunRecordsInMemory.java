package io.quiesce.transcript;

import java.time.Clock;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The records that runs keep for later runs, in a database of their own. */
public final class RunRecordsInMemory {

    private RunRecordsInMemory() {}

    public static RunRecords at(Clock clock) {
        DriverManagerDataSource database =
                new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        Flyway.configure().dataSource(database).load().migrate();
        JdbcClient jdbc = JdbcClient.create(database);
        DataSourceTransactionManager transactions = new DataSourceTransactionManager(database);
        return new RunRecords(jdbc, transactions, clock, new Transcript(jdbc, transactions, clock));
    }
}
