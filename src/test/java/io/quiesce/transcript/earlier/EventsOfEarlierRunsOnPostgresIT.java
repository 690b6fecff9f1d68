package io.quiesce.transcript.earlier;

import io.quiesce.Postgres;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

final class EventsOfEarlierRunsOnPostgresIT extends EventsOfEarlierRunsTest {

    @Override
    DataSource database() {
        return new DriverManagerDataSource(Postgres.empty().url());
    }
}
