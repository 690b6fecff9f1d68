package io.quiesce.database;

import io.quiesce.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("matrix")
@Tag("ci")
final class LabDatabaseOnPostgresIT extends LabDatabaseTest {

    @Override
    DataSource empty() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
