package io.quiesce.record.transcript;

import io.quiesce.record.audit.IndexOfReasons;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Makes databases in memory, and reads the rows that tests assert on. */
public final class TestRows {

    private TestRows() {}

    public static DataSource emptyDatabase() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    /** Replays the result of the migrations, which is many times faster than running them. */
    public static DataSource migratedDatabase() {
        DataSource database = emptyDatabase();
        new JdbcTemplate(database).batchUpdate(Migrated.STATEMENTS);
        return database;
    }

    /** Migrates one database on first use. */
    private static final class Migrated {

        /** Sent one by one: given a single text, H2 tokenises the whole rest again after each statement. */
        static final String[] STATEMENTS = dump();

        private static String[] dump() {
            DataSource database = emptyDatabase();
            migrate(database, "latest");
            return texts(JdbcClient.create(database), "script nopasswords nosettings").stream()
                    .filter(row -> !row.startsWith("--"))
                    .toArray(String[]::new);
        }
    }

    public static void migrate(DataSource database, String version) {
        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new WordsOfEarlierRuns(), new IndexOfReasons())
                .target(version)
                .load()
                .migrate();
    }

    public static List<String> texts(JdbcClient jdbc, String sql, Object... values) {
        return jdbc.sql(sql).params(values).query(String.class).list();
    }

    public static String text(JdbcClient jdbc, String sql, Object... values) {
        return jdbc.sql(sql).params(values).query(String.class).single();
    }

    public static long number(JdbcClient jdbc, String sql, Object... values) {
        return jdbc.sql(sql).params(values).query(Long.class).single();
    }

    public static List<String> notes(JdbcClient jdbc, String run) {
        return texts(jdbc, "select text from note where root_id = ? order by no", run);
    }
}
