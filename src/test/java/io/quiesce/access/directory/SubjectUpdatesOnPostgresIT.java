package io.quiesce.access.directory;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class SubjectUpdatesOnPostgresIT extends SubjectUpdatesTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
