package io.quiesce.core.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts between {@link Instant} and the time columns, because PostgreSQL's driver does not support that type.
 *
 * <p>Quiesce's columns have a time zone. Camunda's have none, and hold the local time of the JVM. Reading works for both.
 * A parameter that is compared with one of Camunda's columns must be a {@link Timestamp}, as Camunda's own are.
 */
public final class SqlTimes {

    private SqlTimes() {}

    /** Returns the value to bind for a column with a time zone. */
    public static OffsetDateTime toParameter(Instant time) {
        return time.atOffset(ZoneOffset.UTC);
    }

    public static Instant read(ResultSet row, String column) throws SQLException {
        return Objects.requireNonNull(readOrNull(row, column), column);
    }

    public static @Nullable Instant readOrNull(ResultSet row, String column) throws SQLException {
        return readOrNull(row, row.findColumn(column));
    }

    static @Nullable Instant readOrNull(ResultSet row, int column) throws SQLException {
        Timestamp time = row.getTimestamp(column);
        return time == null ? null : time.toInstant();
    }
}
