package io.quiesce.record.transcript;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class CommandWordsOnPostgresIT extends CommandWordsTest {

    /** Not the shared database, because a test removes a table. */
    @Override
    DataSource database() {
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        TestRows.migrate(database, "latest");
        return database;
    }
}
