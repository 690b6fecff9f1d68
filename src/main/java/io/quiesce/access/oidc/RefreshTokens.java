package io.quiesce.access.oidc;

import io.quiesce.core.basics.Sha256;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.security.crypto.encrypt.TextEncryptor;

/**
 * Keeps the refresh token of each person's latest login. Thread-safe, also on several engines.
 *
 * <p>A token is encrypted by AES-GCM with a key derived from the client secret, which all engines have and the database
 * has not. Each change names the token that it expects, so the result for an old token never undoes a new login.
 */
final class RefreshTokens {

    record Row(String subject, String encrypted) {}

    private static final String SAME_ROW = " where issuer = ? and subject = ? and encrypted = ?";

    private final JdbcClient jdbc;
    private final String issuer;

    RefreshTokens(JdbcClient jdbc, String issuer) {
        this.jdbc = jdbc;
        this.issuer = issuer;
    }

    Row encrypt(String subject, String token, String clientSecret) {
        return new Row(subject, cipher(subject, clientSecret).encrypt(token));
    }

    /** Returns empty if the token was stored under another client secret. */
    Optional<String> decrypt(Row row, String clientSecret) {
        try {
            return Optional.of(cipher(row.subject(), clientSecret).decrypt(row.encrypted()));
        } catch (IllegalStateException | IllegalArgumentException otherKey) {
            return Optional.empty();
        }
    }

    void put(Row row, Instant due) {
        Object[] values = {row.encrypted(), time(due), issuer, row.subject()};
        String update = "update oidc_refresh_token set encrypted = ?, due_at = ? where issuer = ? and subject = ?";
        if (jdbc.sql(update).params(values).update() == 1) {
            return;
        }
        try {
            jdbc.sql("insert into oidc_refresh_token (encrypted, due_at, issuer, subject) values (?, ?, ?, ?)")
                    .params(values)
                    .update();
        } catch (DuplicateKeyException parallelLogin) {
            jdbc.sql(update).params(values).update();
        }
    }

    List<Row> dueAt(Instant now) {
        return jdbc.sql(
                        "select subject, encrypted from oidc_refresh_token where issuer = ? and due_at <= ? order by due_at")
                .params(issuer, time(now))
                .query(Row.class)
                .list();
    }

    /** Reserves a due token for this engine. A provider that rotates tokens treats a second use as theft. */
    boolean claim(Row row, Instant now, Instant until) {
        return jdbc.sql("update oidc_refresh_token set due_at = ?" + SAME_ROW + " and due_at <= ?")
                        .params(time(until), issuer, row.subject(), row.encrypted(), time(now))
                        .update()
                == 1;
    }

    /** Returns false if the person has logged in again meanwhile. */
    boolean replace(Row old, Row next, Instant due) {
        return jdbc.sql("update oidc_refresh_token set encrypted = ?, due_at = ?" + SAME_ROW)
                        .params(next.encrypted(), time(due), issuer, old.subject(), old.encrypted())
                        .update()
                == 1;
    }

    /** Returns false if the person has logged in again meanwhile. */
    boolean delete(Row row) {
        return jdbc.sql("delete from oidc_refresh_token" + SAME_ROW)
                        .params(issuer, row.subject(), row.encrypted())
                        .update()
                == 1;
    }

    /** The salt ties a token to its row. */
    private TextEncryptor cipher(String subject, String clientSecret) {
        return Encryptors.delux(clientSecret, Sha256.of(issuer + " " + subject));
    }

    private static OffsetDateTime time(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC);
    }
}
