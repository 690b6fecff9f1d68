package io.quiesce.scenario.bench;

import io.quiesce.run.row.RunRows;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Simulates years of use by copying the existing runs. Each copy is 20 minutes older than the previous one and has the
 * word {@code ticket} with its number. The copies have all data that the run pages read. The engine's job and operation
 * logs, its last variable values and the bytes of large variables are not copied.
 */
final class ManyRuns {

    static final int MINUTES_BETWEEN = 20;

    /** On PostgreSQL, one in this many copies keeps its long texts, such as outputs. On H2 all of them do. */
    private static final int WHOLE_EVERY = 100;

    private static final int SHORT_TEXT = 200;
    private static final int AT_ONCE = 250;
    private static final long MAX_ROWS = 100_000;

    /** The tables with rows of a run, each with the expression that identifies the run. */
    private static final Map<String, String> TABLES = tables();

    private static final Set<String> NOT_OF_A_RUN = Set.of(
            "proc_def_id_",
            "start_user_id_",
            "tenant_id_",
            "act_id_",
            "start_act_id_",
            "end_act_id_",
            "bytearray_id_",
            "command_id",
            "user_operation_id_");

    private final JdbcTemplate jdbc;
    private final boolean h2;

    ManyRuns(JdbcTemplate jdbc, boolean h2) {
        this.jdbc = jdbc;
        this.h2 = h2;
    }

    private static Map<String, String> tables() {
        Map<String, String> tables = new LinkedHashMap<>();
        for (String history : List.of("PROCINST", "ACTINST", "TASKINST", "DETAIL")) {
            tables.put("ACT_HI_" + history, "root_proc_inst_id_");
        }
        for (String own : List.of("plan", "command", "sample", "decision", "path", "note", "run_word")) {
            tables.put(own, "root_id");
        }
        tables.put("command_output", "(select root_id from command where no = command_no)");
        return tables;
    }

    static String ticket(int copy) {
        return "ticket%d".formatted(copy);
    }

    /**
     * Copies the existing runs up to this total; a later call adds more. The last twelve digits of all ids are the number of the copy.
     *
     * @return the runs whose texts are not truncated
     */
    List<String> fill(int runs) {
        jdbc.execute("create table if not exists originals as select id, started_at from run");
        List<String> originals = jdbc.queryForList("select id from originals order by started_at", String.class);
        int first = jdbc.queryForObject("select count(*) from run", Integer.class) - originals.size() + 1;
        jdbc.execute("create table copies (n integer primary key, original varchar(64), digits varchar(12))");
        jdbc.execute("create index copies_of on copies (original, n)");
        List<Object[]> rows = new ArrayList<>();
        List<String> whole = new ArrayList<>();
        for (int copy = first; copy <= runs - originals.size(); copy++) {
            String original = originals.get(copy % originals.size());
            rows.add(new Object[] {copy, original, "%012x".formatted(copy)});
            if (copy % WHOLE_EVERY == 0) {
                whole.add(original.substring(0, original.length() - 12) + "%012x".formatted(copy));
            }
        }
        jdbc.batchUpdate("insert into copies values (?, ?, ?)", rows);
        List<String> statements = new ArrayList<>();
        TABLES.forEach((table, root) -> {
            Map<String, String> columns = columns(table);
            String withRun = ", " + root + " as original from " + table;
            jdbc.execute("create table if not exists whole_" + table + " as select *" + withRun);
            jdbc.execute("create table if not exists short_" + table + " as select "
                    + columns.entrySet().stream()
                            .map(column -> column.getValue().equals("text")
                                    ? "left(" + column.getKey() + ", " + SHORT_TEXT + ") as " + column.getKey()
                                    : column.getKey())
                            .collect(Collectors.joining(", "))
                    + withRun);
            statements.add(copy(table, columns, "whole_") + " and mod(k.n, " + WHOLE_EVERY + ") = 0");
            statements.add(copy(table, columns, "short_") + " and mod(k.n, " + WHOLE_EVERY + ") <> 0");
        });
        statements.add("insert into run_word (root_id, word) select " + idOf("k.original") + ", "
                + (h2 ? "stringtoutf8('ticket' || k.n)" : "convert_to('ticket' || k.n, 'UTF8')")
                + " from copies k where k.n between ? and ?");
        Map<String, String> indexes = indexes();
        indexes.keySet().forEach(name -> jdbc.execute("drop index " + name));
        for (int from = first; from < first + rows.size(); from += AT_ONCE) {
            for (String statement : statements) {
                jdbc.update(statement, from, from + AT_ONCE - 1);
            }
        }
        // Old runs have been sealed long ago. Otherwise the engine would seal them during the measurement.
        jdbc.update("insert into sealed_run (run_id, removed) select " + idOf("k.original") + ", false from copies k");
        jdbc.execute("drop table copies");
        indexes.values().forEach(jdbc::execute);
        jdbc.execute("analyze");
        new RunRows(JdbcClient.create(jdbc)).rebuild();
        jdbc.execute("analyze");
        return whole;
    }

    /**
     * Returns the statements that create the indexes of these tables, by name. Rebuilding an index afterwards takes a
     * tenth of the time of updating it row by row.
     */
    private Map<String, String> indexes() {
        Map<String, String> indexes = new LinkedHashMap<>();
        String tables = "(?i)(" + String.join("|", TABLES.keySet()) + ")";
        if (h2) {
            Pattern index = Pattern.compile(
                    "CREATE INDEX \"PUBLIC\"\\.(\"\\w+\") ON \"PUBLIC\"\\.\"" + tables + "\".*", Pattern.DOTALL);
            for (String statement : jdbc.queryForList("script nodata", String.class)) {
                Matcher matcher = index.matcher(statement);
                if (matcher.matches()) {
                    indexes.put(matcher.group(1), statement);
                }
            }
        } else {
            jdbc.query(
                    "select tablename, indexname, indexdef from pg_indexes where schemaname = 'public'"
                            + " and indexdef like 'CREATE INDEX%'",
                    row -> {
                        if (row.getString(1).matches(tables)) {
                            indexes.put(row.getString(2), row.getString(3));
                        }
                    });
        }
        return indexes;
    }

    /** The types of a table's columns, by name. */
    private Map<String, String> columns(String table) {
        Map<String, String> columns = new LinkedHashMap<>();
        jdbc.query(
                "select lower(column_name), lower(data_type) from information_schema.columns where lower(table_name) = ?"
                        + " and lower(table_schema) = 'public' order by ordinal_position",
                row -> {
                    columns.put(row.getString(1), row.getString(2));
                },
                table.toLowerCase(Locale.ROOT));
        return columns;
    }

    private String copy(String table, Map<String, String> columns, String from) {
        List<String> values = columns.keySet().stream()
                .map(name -> value(name, columns.get(name)))
                .toList();
        return "insert into " + table + " (" + String.join(", ", columns.keySet()) + ") select "
                + String.join(", ", values) + " from " + from + table + " c "
                + "join copies k on k.original = c.original where k.n between ? and ?";
    }

    private String value(String column, String type) {
        String value = "c." + column;
        if (column.equals("no") || column.equals("command_no")) {
            return value + " + k.n * " + MAX_ROWS;
        }
        if (type.startsWith("timestamp")) {
            return h2
                    ? "dateadd(minute, -" + MINUTES_BETWEEN + " * k.n, " + value + ")"
                    : value + " - k.n * interval '" + MINUTES_BETWEEN + " minutes'";
        }
        boolean id = column.endsWith("id_") || column.endsWith("_id");
        return id && !NOT_OF_A_RUN.contains(column) ? idOf(value) : value;
    }

    private static String idOf(String value) {
        return "case when length(" + value + ") < 36 then " + value + " else left(" + value + ", length(" + value
                + ") - 12) || k.digits end";
    }
}
