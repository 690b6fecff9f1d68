package io.quiesce.record.audit;

import java.sql.Connection;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.migration.Context;

/** Repeats the migration that fills the host index, for events that a test has inserted with SQL. */
public record HostIndexMigration(Connection connection) implements Context {

    public void run() {
        new HostsOfEarlierEvents().migrate(this);
    }

    @Override
    public Configuration getConfiguration() {
        return Flyway.configure();
    }

    @Override
    public Connection getConnection() {
        return connection;
    }
}
