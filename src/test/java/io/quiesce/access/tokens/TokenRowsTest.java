package io.quiesce.access.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.tokens.TokenRows.Row;
import io.quiesce.record.transcript.TestRows;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class TokenRowsTest {

    private static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");
    private static final Instant END = Instant.parse("2026-04-01T00:00:00Z");
    private static final Row LAPTOP = new Row("1", "laptop", "olga", "olga", NOW, END, null);

    private TokenRows rows;

    JdbcClient database() throws IOException {
        return JdbcClient.create(TestRows.migratedDatabase());
    }

    @BeforeEach
    void oneToken() throws IOException {
        rows = new TokenRows(database());
        rows.insert(LAPTOP, "hash");
    }

    @Test
    void findsATokenByItsHashAndListsItUntilItsEnd() {
        assertThat(rows.findByHash("hash")).contains(LAPTOP);
        assertThat(rows.findByHash("other")).isEmpty();
        assertThat(rows.findValidAt(END.minusSeconds(1))).containsExactly(LAPTOP);
        assertThat(rows.findValidAt(END)).isEmpty();
    }

    @Test
    void keepsWhoRevokedItFirst() {
        assertThat(rows.revoke("1", "adam", NOW)).isTrue();
        assertThat(rows.revoke("1", "olga", NOW)).isFalse();

        assertThat(rows.findById("1")).map(Row::revokedBy).contains("adam");
        assertThat(rows.findValidAt(NOW)).isEmpty();
    }
}
