package io.quiesce.record.seal;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class SealRowsOnPostgresIT extends SealRowsTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
