package io.quiesce.automation.status;

import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores how far each maintenance window has been handled. Thread-safe; works in the caller's transaction. */
@Component
final class WindowRows {

    /**
     * @param closesAt the end of the last occurrence that was handled; at first, when the entry was seen
     * @param runId the run of that occurrence; empty if it has none
     */
    record Row(String entry, Instant closesAt, String runId) {}

    private final SqlClient database;

    WindowRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    Map<String, Row> findAll() {
        return database.sql("select entry, closes_at, run_id from maintenance_window").list(Row.class).stream()
                .collect(Collectors.toMap(Row::entry, row -> row));
    }

    /** Call it outside a transaction. */
    void add(String entry, Instant now) {
        try {
            database.update("insert into maintenance_window (entry, closes_at, run_id) values (?, ?, '')", entry, now);
        } catch (DuplicateKeyException raced) {
            // another engine has added it, and its time counts
        }
    }

    /** Moves the entry on. Returns false if another engine has done so since the row was read. */
    boolean claim(Row row, Instant closesAt) {
        String sql = "update maintenance_window set closes_at = ?, run_id = '' where entry = ? and closes_at = ?";
        return database.update(sql, closesAt, row.entry(), row.closesAt()) == 1;
    }

    void saveRun(String entry, String runId) {
        database.update("update maintenance_window set run_id = ? where entry = ?", runId, entry);
    }

    void remove(String entry) {
        database.update("delete from maintenance_window where entry = ?", entry);
    }
}
