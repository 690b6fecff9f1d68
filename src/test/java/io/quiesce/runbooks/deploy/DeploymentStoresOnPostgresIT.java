package io.quiesce.runbooks.deploy;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class DeploymentStoresOnPostgresIT extends DeploymentStoresTest {

    @Override
    protected DataSource database() {
        return Postgres.migrated();
    }
}
