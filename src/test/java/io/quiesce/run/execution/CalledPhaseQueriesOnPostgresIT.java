package io.quiesce.run.execution;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class CalledPhaseQueriesOnPostgresIT extends CalledPhaseQueriesTest {

    @Override
    protected DataSource database() {
        // the engine's foreign keys must stay out of the shared database
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        TestRows.migrate(database, "latest");
        return database;
    }
}
