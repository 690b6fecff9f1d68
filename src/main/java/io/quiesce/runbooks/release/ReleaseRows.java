package io.quiesce.runbooks.release;

import io.quiesce.runbooks.release.ReleaseState.Signature;
import io.quiesce.runbooks.release.ReleaseState.SignatureKind;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores who has signed off an edited runbook, by the digest of its content. Works in the caller's transaction. */
@Component
final class ReleaseRows {

    private final JdbcClient jdbc;
    private final Clock clock;

    ReleaseRows(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    void add(String digest, SignatureKind kind, String person, String comment) {
        jdbc.sql("insert into runbook_release (digest, kind, person, signed_at, comment_text) values (?, ?, ?, ?, ?)")
                .params(digest, kind.name(), person, clock.instant().atOffset(ZoneOffset.UTC), comment)
                .update();
    }

    List<Signature> of(String digest) {
        return jdbc.sql("select * from runbook_release where digest = ? order by no")
                .param(digest)
                .query((row, index) -> new Signature(
                        SignatureKind.valueOf(row.getString("kind")),
                        row.getString("person"),
                        row.getObject("signed_at", OffsetDateTime.class).toInstant(),
                        row.getString("comment_text")))
                .list();
    }

    boolean has(String digest, SignatureKind kind) {
        return of(digest).stream().anyMatch(signature -> signature.kind() == kind);
    }
}
