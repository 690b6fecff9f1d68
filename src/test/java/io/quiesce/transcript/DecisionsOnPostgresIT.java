package io.quiesce.transcript;

import io.quiesce.Postgres;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

final class DecisionsOnPostgresIT extends DecisionsTest {

    @Override
    DataSource database() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
