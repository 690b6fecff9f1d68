package io.quiesce.run.execution;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Converts the engine times that earlier releases stored in the machine's zone to UTC. Assumes that those times were
 * written in the configured zone.
 */
@Component
final class EngineTimesInUtc implements JavaMigration {

    private final ZoneId zone;

    EngineTimesInUtc(ZoneId zone) {
        this.zone = zone;
    }

    @Override
    public MigrationVersion getVersion() {
        return MigrationVersion.fromVersion("19");
    }

    @Override
    public String getDescription() {
        return "engine times in utc";
    }

    @Override
    public @Nullable Integer getChecksum() {
        return null;
    }

    @Override
    public boolean canExecuteInTransaction() {
        return true;
    }

    @Override
    public void migrate(Context context) throws SQLException {
        if (zone.normalized().equals(ZoneOffset.UTC)) {
            return;
        }
        Connection connection = context.getConnection();
        boolean isH2 = connection.getMetaData().getDatabaseProductName().equals("H2");
        try (Statement statement = connection.createStatement()) {
            if (isH2) {
                statement.execute("set time zone '" + zone.getId() + "'");
            }
            for (Map.Entry<String, List<String>> table : times(connection).entrySet()) {
                statement.executeUpdate("update " + table.getKey() + " set "
                        + table.getValue().stream()
                                .map(column -> column + " = " + (isH2 ? inH2(column) : inPostgres(column)))
                                .collect(Collectors.joining(", ")));
            }
            if (isH2) {
                statement.execute("set time zone local");
            }
        }
    }

    private String inPostgres(String column) {
        return "(" + column + " at time zone '" + zone.getId() + "') at time zone 'UTC'";
    }

    /** H2 converts only through the session's zone, so the expression subtracts that zone's offset. */
    private static String inH2(String column) {
        String there = "cast(" + column + " as timestamp with time zone)";
        return "dateadd(second, -3600 * extract(timezone_hour from " + there + ") - 60 * extract(timezone_minute from "
                + there + "), " + column + ")";
    }

    /** The columns of the engine's tables that hold times without a zone. */
    private static Map<String, List<String>> times(Connection connection) throws SQLException {
        Map<String, List<String>> times = new TreeMap<>();
        try (ResultSet columns =
                connection.getMetaData().getColumns(connection.getCatalog(), connection.getSchema(), null, null)) {
            while (columns.next()) {
                String table = columns.getString("TABLE_NAME");
                if (table.toLowerCase(Locale.ROOT).startsWith("act_")
                        && columns.getInt("DATA_TYPE") == Types.TIMESTAMP) {
                    times.computeIfAbsent(table, any -> new ArrayList<>()).add(columns.getString("COLUMN_NAME"));
                }
            }
        }
        return times;
    }
}
