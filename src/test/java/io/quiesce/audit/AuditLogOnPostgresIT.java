package io.quiesce.audit;

import io.quiesce.Postgres;
import io.quiesce.transcript.TestRows;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

final class AuditLogOnPostgresIT extends AuditLogTest {

    @Override
    DataSource database() {
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        TestRows.migrate(database, "latest");
        return database;
    }
}
