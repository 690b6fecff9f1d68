package io.quiesce.run.lock;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
class BmcIdentitiesOnPostgresIT extends BmcIdentitiesTest {

    @Override
    BmcIdentities empty() {
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        Flyway.configure().dataSource(database).load().migrate();
        return new BmcsInMemory(database).controllers();
    }
}
