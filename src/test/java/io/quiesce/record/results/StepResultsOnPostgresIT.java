package io.quiesce.record.results;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class StepResultsOnPostgresIT extends StepResultsTest {

    @Override
    DataSource database() {
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        TestRows.migrate(database, "latest");
        return database;
    }
}
