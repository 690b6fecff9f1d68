package io.quiesce.access.directory;

import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.core.simple.JdbcClient;

@Tag(Part.POSTGRESQL)
final class RefreshTokensOnPostgresIT extends RefreshTokensTest {

    @Override
    JdbcClient database() throws IOException {
        JdbcClient jdbc = Postgres.empty().client();
        jdbc.sql(Files.readString(Path.of("src/main/resources/db/migration/V53__oidc_refresh_tokens.sql")))
                .update();
        return jdbc;
    }
}
