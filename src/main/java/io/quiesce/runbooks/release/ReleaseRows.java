package io.quiesce.runbooks.release;

import io.quiesce.core.database.SqlClient;
import io.quiesce.runbooks.release.ReleaseState.Signature;
import io.quiesce.runbooks.release.ReleaseState.SignatureKind;
import java.time.Clock;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores who has signed off an edited runbook, by the digest of its content. Works in the caller's transaction. */
@Component
final class ReleaseRows {

    private static final String SELECT =
            "select kind, person, signed_at as at, comment_text as comment from runbook_release ";

    private final SqlClient database;
    private final Clock clock;

    ReleaseRows(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    void add(String digest, SignatureKind kind, String person, String comment) {
        String sql =
                "insert into runbook_release (digest, kind, person, signed_at, comment_text) values (?, ?, ?, ?, ?)";
        database.update(sql, digest, kind, person, clock.instant(), comment);
    }

    List<Signature> findSignatures(String digest) {
        return database.sql(SELECT + "where digest = ? order by no", digest).list(Signature.class);
    }

    boolean has(String digest, SignatureKind kind) {
        return findSignatures(digest).stream().anyMatch(signature -> signature.kind() == kind);
    }
}
