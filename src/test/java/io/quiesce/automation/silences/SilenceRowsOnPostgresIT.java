package io.quiesce.automation.silences;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class SilenceRowsOnPostgresIT extends SilenceRowsTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
