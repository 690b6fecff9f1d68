package io.quiesce.automation.powerfailure;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class PowerFailureRowsOnPostgresIT extends PowerFailureRowsTest {

    @Override
    DataSource database() {
        return Postgres.migrated();
    }
}
