package io.quiesce.runbooks.release;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class ReleaseRowsOnPostgresIT extends ReleaseRowsTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
