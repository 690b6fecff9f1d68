package io.quiesce.web.export;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class BundleRowsOnPostgresIT extends BundleRowsTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
