package io.quiesce.core.database;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class SqlClientOnPostgresIT extends SqlClientTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
