package io.quiesce.run.row;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class RunTableOnPostgresIT extends RunTableTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
