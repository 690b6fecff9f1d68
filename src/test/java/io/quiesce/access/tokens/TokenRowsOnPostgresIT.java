package io.quiesce.access.tokens;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag(Part.POSTGRESQL)
final class TokenRowsOnPostgresIT extends TokenRowsTest {

    @Override
    JdbcClient database() throws IOException {
        JdbcClient jdbc = Postgres.empty().client();
        jdbc.sql(Files.readString(Path.of("src/main/resources/db/migration/V49__tokens.sql")))
                .update();
        return jdbc;
    }
}
