package io.quiesce.run.execution;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class EngineTimesInUtcOnPostgresIT extends EngineTimesInUtcTest {

    @Override
    DataSource empty() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
