package io.quiesce.runbooks.release;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores which versions were deployed over a released edit. Works in the caller's transaction. */
@Component
final class ReplacementRows {

    /** @param digest under which the release of this version is stored */
    record Row(String definitionId, String replacedId, String digest) {}

    private final SqlClient database;

    ReplacementRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    void add(Row row) {
        String sql = "insert into runbook_replacement (definition_id, replaced_id, digest) values (?, ?, ?)";
        database.update(sql, row.definitionId(), row.replacedId(), row.digest());
    }

    /** Returns empty once an administrator has deleted the replaced version: otherwise no version might start. */
    Optional<Row> find(String definitionId) {
        String sql = """
                select r.definition_id, r.replaced_id, r.digest
                from runbook_replacement r join %s p on p.id = r.replaced_id
                where r.definition_id = ?""";
        return database.sql(sql.formatted(EngineViews.DEFINITIONS), definitionId)
                .optional(Row.class);
    }

    /** Whether a version that still exists has this digest. */
    boolean hasDigest(String digest) {
        String sql = "select count(*) from runbook_replacement r join %s p on p.id = r.definition_id where digest = ?";
        return database.sql(sql.formatted(EngineViews.DEFINITIONS), digest).single(Long.class) > 0;
    }
}
