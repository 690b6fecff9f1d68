package io.quiesce.automation.status;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class ReadinessTableOnPostgresIT extends ReadinessTableTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
