package io.quiesce.web.history;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class RunKindsOnPostgresIT extends RunKindsTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
