package io.quiesce.access.tokens;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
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

    private final JdbcClient jdbc;

    TokenRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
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
        String sql =
                """
                insert into api_token (id, secret_hash, name, owner, issued_by, issued_at, expires_at)
                values (?, ?, ?, ?, ?, ?, ?)""";
        jdbc.sql(sql)
                .params(
                        row.id(),
                        secretHash,
                        row.name(),
                        row.owner(),
                        row.issuedBy(),
                        time(row.issuedAt()),
                        time(row.expiresAt()))
                .update();
    }

    Optional<Row> withHash(String secretHash) {
        return jdbc.sql(SELECT + "secret_hash = ?")
                .param(secretHash)
                .query(Row.class)
                .optional();
    }

    Optional<Row> withId(String id) {
        return jdbc.sql(SELECT + "id = ?").param(id).query(Row.class).optional();
    }

    /** Returns the tokens that have neither expired nor been revoked by this time, the newest first. */
    List<Row> notEndedBy(Instant moment) {
        return jdbc.sql(SELECT
                        + "expires_at > ? and (revoked_at is null or revoked_at > ?) order by issued_at desc, id")
                .params(time(moment), time(moment))
                .query(Row.class)
                .list();
    }

    /** Returns false if the token was revoked already. */
    boolean revoke(String id, String person, Instant now) {
        String sql = "update api_token set revoked_by = ?, revoked_at = ? where id = ? and revoked_at is null";
        return jdbc.sql(sql).params(person, time(now), id).update() == 1;
    }

    private static OffsetDateTime time(Instant moment) {
        return moment.atOffset(ZoneOffset.UTC);
    }
}
