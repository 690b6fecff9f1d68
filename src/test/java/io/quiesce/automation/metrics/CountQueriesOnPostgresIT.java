package io.quiesce.automation.metrics;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class CountQueriesOnPostgresIT extends CountQueriesTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
