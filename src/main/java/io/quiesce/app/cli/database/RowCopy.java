package io.quiesce.app.cli.database;

import io.quiesce.app.cli.CliException;
import io.quiesce.app.cli.Console;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Streams rows from H2 to PostgreSQL in batches of bounded size, and reports its progress. */
final class RowCopy {

    private static final int BATCH_ROWS = 1_024;
    private static final long BATCH_BYTES = 4L * 1024 * 1024;

    /** A log without a terminal gets a line after so many rows. */
    private static final long ROWS_PER_NOTE = 500_000;

    private final Tables source;
    private final Tables target;
    private final Console console;
    private long total;
    private long copied;

    RowCopy(Tables source, Tables target, Console console) {
        this.source = source;
        this.target = target;
        this.console = console;
    }

    /** @param rows the number of rows, by table */
    void copy(Map<String, Long> rows) {
        total = rows.values().stream().mapToLong(Long::longValue).sum();
        console.note("Copying " + total + " rows.");
        for (String table : rows.keySet()) {
            try {
                copyTable(table);
            } catch (SQLException e) {
                throw CliException.fault("Nothing was copied, because the table %s failed: %s"
                        .formatted(
                                table,
                                Objects.requireNonNullElse(e.getNextException(), e)
                                        .getMessage()));
            }
        }
    }

    private void copyTable(String table) throws SQLException {
        try (Statement query = source.connection().createStatement();
                ResultSet row = query.executeQuery("select * from " + table);
                PreparedStatement insert = target.connection().prepareStatement(insertInto(table, row.getMetaData()))) {
            long bytes = 0;
            while (row.next()) {
                bytes += addToBatch(row, insert);
                copied++;
                if (copied % BATCH_ROWS == 0 || bytes > BATCH_BYTES) {
                    insert.executeBatch();
                    bytes = 0;
                    console.progress(progress(table));
                }
                if (copied % ROWS_PER_NOTE == 0) {
                    console.note(progress(table));
                }
            }
            insert.executeBatch();
        }
    }

    private String progress(String table) {
        return "%d of %d rows, now in %s".formatted(copied, total, table);
    }

    private static String insertInto(String table, ResultSetMetaData columns) throws SQLException {
        List<String> names = new ArrayList<>();
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            names.add(
                    '"' + columns.getColumnName(column).toLowerCase(Locale.ROOT).replace("\"", "\"\"") + '"');
        }
        return "insert into %s (%s) values (?%s)"
                .formatted(table, String.join(", ", names), ", ?".repeat(names.size() - 1));
    }

    /** Returns the approximate size of the row in bytes. */
    private static long addToBatch(ResultSet row, PreparedStatement insert) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        long bytes = 0;
        for (int column = 1; column <= columns.getColumnCount(); column++) {
            Object value = switch (columns.getColumnType(column)) {
                case Types.CLOB -> row.getString(column);
                case Types.BLOB -> row.getBytes(column);
                case Types.TIMESTAMP -> row.getObject(column, LocalDateTime.class);
                default -> row.getObject(column);
            };
            if (value instanceof String text) {
                // PostgreSQL cannot store a zero byte in a text
                value = text.replace('\0', '\uFFFD');
                bytes += text.length();
            } else if (value instanceof byte[] binary) {
                bytes += binary.length;
            }
            insert.setObject(column, value);
        }
        insert.addBatch();
        return bytes;
    }
}
