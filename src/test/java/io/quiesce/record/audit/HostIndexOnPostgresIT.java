package io.quiesce.record.audit;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class HostIndexOnPostgresIT extends HostIndexTest {

    @Override
    DataSource database() {
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        TestRows.migrate(database, "latest");
        return database;
    }
}
