package io.quiesce.run.execution;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class JobLockQueriesOnPostgresIT extends JobLockQueriesTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
