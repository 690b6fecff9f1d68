package io.quiesce.automation.status;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class ScheduleTablesOnPostgresIT extends ScheduleTablesTest {

    @Override
    DataSource database() {
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        Flyway.configure().dataSource(database).load().migrate();
        return database;
    }
}
