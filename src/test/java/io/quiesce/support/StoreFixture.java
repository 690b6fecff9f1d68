package io.quiesce.support;

import com.zaxxer.hikari.HikariDataSource;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.record.transcript.Transcript;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** Gives each test of a store a migrated database. It is H2, unless a subclass overrides {@link #database}. */
public abstract class StoreFixture {

    protected static final Instant NOW = Instant.parse("2026-03-01T03:00:00.123Z");

    private final HikariDataSource pool = pool(database());

    protected final DataSource source = pool;
    protected final JdbcClient jdbc = JdbcClient.create(source);
    protected final DataSourceTransactionManager transactions = new DataSourceTransactionManager(source);
    protected final Clock clock = clockAt(0);
    protected final AuditLog audit = AuditInMemory.log(source, clock);
    protected final List<Object> events = new CopyOnWriteArrayList<>();
    protected final ChangeEntries entries = new ChangeEntries(jdbc, transactions, clock, events::add);
    protected final Transcript transcript = new Transcript(jdbc, transactions, clock, audit, entries);

    protected DataSource database() {
        return TestRows.migratedDatabase();
    }

    private static HikariDataSource pool(DataSource database) {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(database);
        pool.setMinimumIdle(1);
        return pool;
    }

    @AfterEach
    protected void closePool() {
        pool.close();
    }

    /** Returns the time so many seconds after {@link #NOW}. */
    protected static Instant at(int seconds) {
        return NOW.plusSeconds(seconds);
    }

    protected static Clock clockAt(int seconds) {
        return Clock.fixed(at(seconds), ZoneOffset.UTC);
    }

    /** Creates Camunda's tables without their foreign keys, and the active run {@code run}. */
    protected void createEngineTables() {
        String dialect = TestRows.text(jdbc, "select current_schema").equals("PUBLIC") ? "h2" : "postgres";
        for (String part : List.of("engine", "history")) {
            String script =
                    resource("org/camunda/bpm/engine/db/create/activiti.%s.create.%s.sql".formatted(dialect, part));
            for (String statement : script.replaceAll("--.*", "").split(";")) {
                if (statement.strip().startsWith("create table")) {
                    jdbc.sql(statement.replace("create table", "create table if not exists"))
                            .update();
                }
            }
        }
        insert("ACT_RU_EXECUTION", "ID_, PROC_INST_ID_, ROOT_PROC_INST_ID_", "run", "run", "run");
    }

    private static String resource(String path) {
        try {
            return new ClassPathResource(path).getContentAsString(StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds the user task {@code task} to the run, open since {@code at(-5)}. */
    protected void openTask() {
        insert("ACT_RU_TASK", "ID_, PROC_INST_ID_, TASK_DEF_KEY_, NAME_", "task", "run", "Task_Ask", "Ask");
        jdbc.sql("update ACT_RU_TASK set ASSIGNEE_ = 'olga', CREATE_TIME_ = ?")
                .param(Timestamp.from(at(-5)))
                .update();
        insert("ACT_RU_IDENTITYLINK", "ID_, TASK_ID_, TYPE_, GROUP_ID_", "link", "task", "candidate", "operator");
    }

    /** Inserts a row. Other required columns get their own name, 0, false or {@link #NOW}. */
    protected void insert(String table, String columns, Object... values) {
        String required = """
                select column_name, lower(data_type) from information_schema.columns
                where table_schema = current_schema and lower(table_name) = lower(?)
                    and is_nullable = 'NO' and column_default is null and is_identity = 'NO'""";
        Map<String, Object> row = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        jdbc.sql(required).param(table).query(column -> {
            row.put(column.getString(1), filler(column.getString(1), column.getString(2)));
        });
        String[] names = columns.split(", ");
        for (int i = 0; i < names.length; i++) {
            row.put(names[i], values[i] instanceof Instant time ? Timestamp.from(time) : values[i]);
        }
        String sql = "insert into %s (%s) values (?%s)"
                .formatted(table, String.join(", ", row.keySet()), ", ?".repeat(row.size() - 1));
        jdbc.sql(sql).params(row.values().toArray()).update();
    }

    private static Object filler(String column, String type) {
        return switch (type.split(" ")[0]) {
            case "timestamp" -> Timestamp.from(NOW);
            case "integer", "bigint" -> 0;
            case "boolean" -> false;
            default -> column.toLowerCase(Locale.ROOT);
        };
    }
}
