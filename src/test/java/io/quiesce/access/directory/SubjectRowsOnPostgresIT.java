package io.quiesce.access.directory;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag(Part.POSTGRESQL)
final class SubjectRowsOnPostgresIT extends SubjectRowsTest {

    @Override
    JdbcClient database() throws IOException {
        JdbcClient jdbc = Postgres.empty().client();
        for (String migration : List.of("V52__directory_accounts.sql", "V64__accounts.sql")) {
            jdbc.sql(Files.readString(Path.of("src/main/resources/db/migration", migration)))
                    .update();
        }
        return jdbc;
    }
}
