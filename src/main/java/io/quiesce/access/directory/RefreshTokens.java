package io.quiesce.access.directory;

import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.commons.codec.digest.DigestUtils;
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

    private final SqlClient database;
    private final String issuer;

    RefreshTokens(JdbcClient jdbc, String issuer) {
        this.database = new SqlClient(jdbc);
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

    void save(Row row, Instant due) {
        Object[] values = {row.encrypted(), due, issuer, row.subject()};
        String update = "update oidc_refresh_token set encrypted = ?, due_at = ? where issuer = ? and subject = ?";
        if (database.update(update, values) == 1) {
            return;
        }
        try {
            database.update(
                    "insert into oidc_refresh_token (encrypted, due_at, issuer, subject) values (?, ?, ?, ?)", values);
        } catch (DuplicateKeyException parallelLogin) {
            database.update(update, values);
        }
    }

    List<Row> findDue(Instant now) {
        String sql =
                "select subject, encrypted from oidc_refresh_token where issuer = ? and due_at <= ? order by due_at";
        return database.sql(sql, issuer, now).list(Row.class);
    }

    /** Reserves a due token for this engine. A provider that rotates tokens treats a second use as theft. */
    boolean claim(Row row, Instant now, Instant until) {
        String sql = "update oidc_refresh_token set due_at = ?" + SAME_ROW + " and due_at <= ?";
        return database.update(sql, until, issuer, row.subject(), row.encrypted(), now) == 1;
    }

    /** Returns false if the person has logged in again meanwhile. */
    boolean replace(Row old, Row next, Instant due) {
        String sql = "update oidc_refresh_token set encrypted = ?, due_at = ?" + SAME_ROW;
        return database.update(sql, next.encrypted(), due, issuer, old.subject(), old.encrypted()) == 1;
    }

    /** Returns false if the person has logged in again meanwhile. */
    boolean delete(Row row) {
        return database.update("delete from oidc_refresh_token" + SAME_ROW, issuer, row.subject(), row.encrypted())
                == 1;
    }

    /** The salt ties a token to its row. */
    private TextEncryptor cipher(String subject, String clientSecret) {
        return Encryptors.delux(clientSecret, DigestUtils.sha256Hex(issuer + " " + subject));
    }
}
