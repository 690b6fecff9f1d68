package io.quiesce.run.lock;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag(Part.POSTGRESQL)
final class HoldsOnPostgresIT extends HoldsTest {

    @Override
    DataSource database() throws IOException {
        DataSource database = new DriverManagerDataSource(Postgres.empty().url());
        for (String migration : List.of("V55__holds.sql", "V56__audit_log.sql")) {
            JdbcClient.create(database)
                    .sql(Files.readString(Path.of("src/main/resources/db/migration", migration)))
                    .update();
        }
        return database;
    }
}
