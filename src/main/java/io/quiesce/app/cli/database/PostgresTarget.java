package io.quiesce.app.cli.database;

import io.quiesce.app.cli.CliException;
import io.quiesce.core.database.IdentityColumn;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ScriptUtils;
import org.springframework.jdbc.support.JdbcUtils;

/** The database that receives a copy. Tables and rows are one transaction, so even a killed copy leaves nothing. */
final class PostgresTarget implements AutoCloseable {

    private static final String ENGINE_SCRIPT = "org/camunda/bpm/engine/db/create/activiti.postgres.create.%s.sql";
    private static final List<String> ENGINE_PARTS = List.of(
            "engine", "history", "identity", "case.engine", "case.history", "decision.engine", "decision.history");

    private record ForeignKey(String dropping, String adding) {}

    private final Connection connection;
    private final Tables tables;

    /** @param user empty if the URL names it; likewise the password */
    PostgresTarget(String url, String user, String password) throws SQLException {
        Properties settings = new Properties();
        // the details of an error would quote whole rows
        settings.putAll(Map.of(
                "user",
                user,
                "password",
                password,
                "ApplicationName",
                "quiesce",
                "loginTimeout",
                "30",
                "socketTimeout",
                "7200",
                "reWriteBatchedInserts",
                "true",
                "logServerErrorDetail",
                "false"));
        settings.values().removeIf(""::equals);
        connection = DriverManager.getConnection(url, settings);
        connection.setAutoCommit(false);
        tables = new Tables(connection);
        execute("set idle_in_transaction_session_timeout = 0; set statement_timeout = 0");
    }

    void requireEmpty(String name) {
        List<String> existing = tables.allNames();
        if (!existing.isEmpty()) {
            throw CliException.fault("%s already has the table %s, expected an empty database. Nothing was copied."
                    .formatted(name, existing.get(0)));
        }
    }

    /** Creates the tables of Quiesce and of the engine, without the rows that a new installation gets. */
    Tables createTables(Migrations migrations) {
        migrations.applyTo(new SingleConnectionDataSource(withoutCommits(), true));
        ENGINE_PARTS.forEach(
                part -> ScriptUtils.executeSqlScript(connection, new ClassPathResource(ENGINE_SCRIPT.formatted(part))));
        execute("truncate " + String.join(", ", tables.names()));
        return tables;
    }

    /** Flyway commits after each migration, and has no setting to join a transaction. */
    private Connection withoutCommits() {
        return (Connection) Proxy.newProxyInstance(
                PostgresTarget.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> Set.of("commit", "setAutoCommit").contains(method.getName())
                        ? null
                        : AopUtils.invokeJoinpointUsingReflection(connection, method, arguments));
    }

    /**
     * Drops the foreign keys, because the engine's rows have circular references. Returns the statements that restore
     * them.
     */
    List<String> dropForeignKeys() {
        String sql = """
                select format('alter table %s drop constraint %I', conrelid::regclass, conname) as dropping,
                    format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(c.oid)) as adding
                from pg_constraint c join pg_namespace n on n.oid = connamespace
                where contype = 'f' and nspname = current_schema""";
        List<ForeignKey> keys = tables.jdbc().sql(sql).query(ForeignKey.class).list();
        keys.forEach(key -> execute(key.dropping()));
        return keys.stream().map(ForeignKey::adding).toList();
    }

    /**
     * Restores the foreign keys. Each identity column continues at its value in H2, so the id of a deleted row is not
     * reused.
     */
    void complete(List<String> foreignKeys, Tables original) {
        List<String> names = tables.names();
        execute("analyze " + String.join(", ", names));
        foreignKeys.forEach(this::execute);
        IdentityColumn.readAll(original.jdbc()).stream()
                .filter(column -> names.contains(column.table().toLowerCase(Locale.ROOT)))
                .forEach(column -> execute(column.restartStatement()));
    }

    void commit() {
        try {
            connection.commit();
        } catch (SQLException e) {
            throw CliException.fault(
                    "PostgreSQL did not confirm the copy, so it has either all of it or no tables: " + e.getMessage());
        }
    }

    private void execute(String sql) {
        tables.jdbc().sql(sql).update();
    }

    /** Without a commit, PostgreSQL discards everything. */
    @Override
    public void close() {
        JdbcUtils.closeConnection(connection);
    }
}
