package io.quiesce.access.tokens;

import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The table of tokens. Thread-safe. */
@Component
final class TokenRows {

    private static final String SELECT =
            "select id, name, owner, issued_by, issued_at, expires_at, revoked_by from api_token where ";

    private final SqlClient database;

    TokenRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    record Row(
            String id,
            String name,
            String owner,
            String issuedBy,
            Instant issuedAt,
            Instant expiresAt,
            @Nullable String revokedBy) {}

    void insert(Row row, String secretHash) {
        String sql = """
                insert into api_token (id, secret_hash, name, owner, issued_by, issued_at, expires_at)
                values (?, ?, ?, ?, ?, ?, ?)""";
        database.update(
                sql, row.id(), secretHash, row.name(), row.owner(), row.issuedBy(), row.issuedAt(), row.expiresAt());
    }

    Optional<Row> findByHash(String secretHash) {
        return database.sql(SELECT + "secret_hash = ?", secretHash).optional(Row.class);
    }

    Optional<Row> findById(String id) {
        return database.sql(SELECT + "id = ?", id).optional(Row.class);
    }

    /** Returns the tokens that have neither expired nor been revoked by this time, the newest first. */
    List<Row> findValidAt(Instant moment) {
        String sql = SELECT + "expires_at > ? and (revoked_at is null or revoked_at > ?) order by issued_at desc, id";
        return database.sql(sql, moment, moment).list(Row.class);
    }

    /** Returns false if the token was revoked already. */
    boolean revoke(String id, String person, Instant now) {
        String sql = "update api_token set revoked_by = ?, revoked_at = ? where id = ? and revoked_at is null";
        return database.update(sql, person, now, id) == 1;
    }
}
