package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.directory.RefreshTokens.Row;
import io.quiesce.record.transcript.TestRows;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class RefreshTokensTest {

    private static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");
    private static final Instant LATER = NOW.plusSeconds(60);

    private JdbcClient jdbc;
    private RefreshTokens tokens;
    private Row jane;

    JdbcClient database() throws IOException {
        return JdbcClient.create(TestRows.migratedDatabase());
    }

    @BeforeEach
    void oneToken() throws IOException {
        jdbc = database();
        tokens = new RefreshTokens(jdbc, "issuer");
        jane = tokens.encrypt("jane", "first-token", "secret");
        tokens.save(jane, NOW);
    }

    @Test
    void aTokenCanOnlyBeReadWithTheClientSecretAndForItsSubjectAndIssuer() {
        RefreshTokens ofAnotherIssuer = new RefreshTokens(jdbc, "other");

        assertThat(tokens.findDue(NOW)).containsExactly(jane);
        assertThat(tokens.decrypt(jane, "secret")).contains("first-token");
        assertThat(tokens.decrypt(jane, "another secret")).isEmpty();
        assertThat(tokens.decrypt(new Row("eve", jane.encrypted()), "secret")).isEmpty();
        assertThat(ofAnotherIssuer.decrypt(jane, "secret")).isEmpty();
        assertThat(ofAnotherIssuer.findDue(NOW)).isEmpty();
    }

    @Test
    void onlyOneEngineGetsADueTokenUntilItsClaimRunsOut() {
        RefreshTokens otherEngine = new RefreshTokens(jdbc, "issuer");

        assertThat(tokens.claim(jane, NOW, LATER)).isTrue();
        assertThat(otherEngine.claim(jane, NOW, LATER)).isFalse();
        assertThat(otherEngine.findDue(NOW)).isEmpty();
        assertThat(otherEngine.claim(jane, LATER, LATER.plusSeconds(60))).isTrue();
    }

    @Test
    void theResultForAnOldTokenLeavesANewLoginAlone() {
        Row newLogin = tokens.encrypt("jane", "second-token", "secret");
        tokens.save(newLogin, NOW);

        assertThat(tokens.claim(jane, NOW, LATER)).isFalse();
        assertThat(tokens.replace(jane, tokens.encrypt("jane", "rotated", "secret"), LATER))
                .isFalse();
        assertThat(tokens.delete(jane)).isFalse();
        assertThat(tokens.findDue(NOW)).containsExactly(newLogin);
    }
}
