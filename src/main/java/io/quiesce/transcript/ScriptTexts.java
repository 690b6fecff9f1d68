package io.quiesce.transcript;

import io.quiesce.basics.Sha256;
import io.quiesce.command.Script;
import java.nio.charset.StandardCharsets;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Stores the text of a script once, however often it runs. Commands refer to it by its digest. Thread-safe. */
final class ScriptTexts {

    private final JdbcClient jdbc;
    private final TransactionTemplate atOnce;

    ScriptTexts(JdbcClient jdbc, TransactionTemplate atOnce) {
        this.jdbc = jdbc;
        this.atOnce = atOnce;
    }

    /** Commits the text unless it is stored, and returns its digest. */
    synchronized String keep(Script script) {
        String text = script.listing();
        String sha256 = Sha256.of(text);
        try {
            atOnce.executeWithoutResult(status -> {
                if (!isStored(sha256)) {
                    jdbc.sql("insert into script_text (sha256, bytes, text) values (?, ?, ?)")
                            .params(sha256, text.getBytes(StandardCharsets.UTF_8).length, text)
                            .update();
                }
            });
        } catch (DuplicateKeyException stored) {
            // another engine was faster
        }
        return sha256;
    }

    private boolean isStored(String sha256) {
        return jdbc.sql("select sha256 from script_text where sha256 = ?")
                .param(sha256)
                .query(String.class)
                .optional()
                .isPresent();
    }
}
