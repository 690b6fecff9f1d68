package io.quiesce.record.transcript;

import io.quiesce.core.command.Script;
import io.quiesce.core.database.SqlClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import org.apache.commons.codec.digest.DigestUtils;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Stores the text of a script once, however often it runs. Commands refer to it by its digest. Thread-safe. */
final class ScriptTexts {

    private final SqlClient database;
    private final TransactionTemplate ownTransaction;

    ScriptTexts(JdbcClient jdbc, TransactionTemplate ownTransaction) {
        this.database = new SqlClient(jdbc);
        this.ownTransaction = ownTransaction;
    }

    /**
     * Commits the text unless it is stored, and returns its digest. A recent {@code used_at} protects the text from the
     * clean-up until the command that refers to it is stored.
     */
    synchronized String save(Script script, Instant now) {
        String text = script.listing();
        String sha256 = DigestUtils.sha256Hex(text);
        try {
            ownTransaction.executeWithoutResult(status -> {
                // once an hour is enough, and spares a write for each command
                if (!isUsedSince(sha256, now.minus(Duration.ofHours(1))) && !markUsed(sha256, now)) {
                    database.update(
                            "insert into script_text (sha256, bytes, text, used_at) values (?, ?, ?, ?)",
                            sha256,
                            text.getBytes(StandardCharsets.UTF_8).length,
                            text,
                            now);
                }
            });
        } catch (DuplicateKeyException stored) {
            // another engine was faster
        }
        return sha256;
    }

    private boolean isUsedSince(String sha256, Instant since) {
        String sql = "select count(*) from script_text where sha256 = ? and used_at > ?";
        return database.sql(sql, sha256, since).single(Long.class) > 0;
    }

    private boolean markUsed(String sha256, Instant now) {
        String sql = "update script_text set used_at = ? where sha256 = ?";
        return database.update(sql, now, sha256) > 0;
    }
}
