package io.quiesce.run.lock;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class MemosOnPostgresIT extends MemosTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
