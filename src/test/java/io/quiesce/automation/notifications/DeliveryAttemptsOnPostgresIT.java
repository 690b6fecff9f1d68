package io.quiesce.automation.notifications;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

@Tag(Part.POSTGRESQL)
final class DeliveryAttemptsOnPostgresIT extends DeliveryAttemptsTest {

    @Override
    DataSource database() {
        return Postgres.migrated();
    }
}
