package io.quiesce.support;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.wire.Wire;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A real local PostgreSQL server that all tests of a JVM share. */
public final class Postgres {

    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final int port;
    private final String name;

    private Postgres(int port, String name) {
        this.port = port;
        this.name = name;
    }

    /** Starts on first use and stops with the JVM. */
    private static final class Server {

        static final EmbeddedPostgres RUNNING = begin();

        private static EmbeddedPostgres begin() {
            try {
                return EmbeddedPostgres.builder()
                        .setServerConfig("max_connections", "200")
                        .start();
            } catch (IOException e) {
                throw new UncheckedIOException("PostgreSQL does not start", e);
            }
        }
    }

    public static Postgres empty() {
        return copyOf("template1");
    }

    /** Migrates one database on first use. */
    private static final class Migrated {

        static final Postgres SHARED = empty();

        static {
            TestRows.migrate(new DriverManagerDataSource(SHARED.url()), "latest");
        }
    }

    /**
     * Returns a database with all of Quiesce's tables, and no rows. Each call empties and returns the same database,
     * which is much cheaper than creating one. So a test must not alter its tables.
     */
    public static DataSource migrated() {
        String clear = """
                do $$ declare name text; begin
                    set local session_replication_role = replica; -- suspends the foreign keys
                    for name in select tablename from pg_tables where schemaname = 'public' loop
                        execute format('delete from %I', name);
                    end loop;
                    perform setval(oid, 1, false) from pg_class where relkind = 'S';
                end $$""";
        Migrated.SHARED.client().sql(clear).update();
        return new DriverManagerDataSource(Migrated.SHARED.url());
    }

    /** Copies this database, to which nobody may be connected. */
    public Postgres copy() {
        return copyOf(name);
    }

    private static Postgres copyOf(String template) {
        EmbeddedPostgres server = Server.RUNNING;
        String name = "quiesce" + NUMBER.incrementAndGet();
        try (Connection connection = server.getPostgresDatabase().getConnection()) {
            connection.createStatement().execute("create database " + name + " template " + template);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return new Postgres(server.getPort(), name);
    }

    public int port() {
        return port;
    }

    /** Returns the JDBC URL, which includes the user. */
    public String url() {
        return url(port);
    }

    /** Returns the JDBC URL with another port, such as that of a {@link Wire}. */
    public String url(int anotherPort) {
        return "jdbc:postgresql://127.0.0.1:%d/%s?user=postgres".formatted(anotherPort, name);
    }

    /** Returns a client that is independent of the application. */
    public JdbcClient client() {
        return JdbcClient.create(new DriverManagerDataSource(url()));
    }
}
