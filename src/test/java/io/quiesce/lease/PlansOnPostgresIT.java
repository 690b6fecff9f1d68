package io.quiesce.lease;

import io.quiesce.Postgres;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

final class PlansOnPostgresIT extends PlansTest {

    @Override
    DataSource database() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
