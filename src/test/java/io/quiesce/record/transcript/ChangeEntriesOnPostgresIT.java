package io.quiesce.record.transcript;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class ChangeEntriesOnPostgresIT extends ChangeEntriesTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
