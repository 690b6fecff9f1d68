package io.quiesce.transcript;

import io.quiesce.Postgres;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

final class StopPrefixOnPostgresIT extends StopPrefixTest {

    @Override
    DataSource empty() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
