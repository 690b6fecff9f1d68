package io.quiesce.execution.time;

import io.quiesce.Postgres;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

final class EngineTimesInUtcOnPostgresIT extends EngineTimesInUtcTest {

    @Override
    DataSource empty() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
