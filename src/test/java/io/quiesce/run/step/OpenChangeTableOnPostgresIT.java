package io.quiesce.run.step;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class OpenChangeTableOnPostgresIT extends OpenChangeTableTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
