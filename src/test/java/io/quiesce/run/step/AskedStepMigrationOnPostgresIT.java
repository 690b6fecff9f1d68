package io.quiesce.run.step;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class AskedStepMigrationOnPostgresIT extends AskedStepMigrationTest {

    @Override
    DataSource database() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
