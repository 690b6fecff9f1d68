package io.quiesce.automation.powerfailure;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class PowerFailureStoresOnPostgresIT extends PowerFailureStoresTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
