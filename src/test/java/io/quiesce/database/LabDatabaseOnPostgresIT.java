package io.quiesce.database;

import io.quiesce.Postgres;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

final class LabDatabaseOnPostgresIT extends LabDatabaseTest {

    @Override
    DataSource empty() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
