package io.quiesce.runbooks.refusals;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses an SQL statement of the engine to find which entity field is written to which column. */
final class WrittenColumns {

    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.DOTALL;
    private static final Pattern INSERT =
            Pattern.compile("\\s*insert\\s+into\\s+(\\S+?)\\s*\\((.*?)\\)\\s*values\\s*\\((.*)\\)\\s*", FLAGS);
    private static final Pattern UPDATE = Pattern.compile("\\s*update\\s+(\\S+)\\s+set\\s+(.*)", FLAGS);
    private static final Pattern SET = Pattern.compile("(\\w+)\\s*=\\s*\\?");

    private WrittenColumns() {}

    /** Returns the fields, given in the order of the question marks, by {@code table.column}; none for other SQL. */
    static Map<String, String> parse(String sql, List<String> fields) {
        Matcher insert = INSERT.matcher(sql);
        if (insert.matches()) {
            return fieldsByColumn(
                    insert.group(1), boundColumns(items(insert.group(2)), items(insert.group(3))), fields);
        }
        Matcher update = UPDATE.matcher(sql);
        if (!update.matches()) {
            return Map.of();
        }
        List<String> columns =
                SET.matcher(update.group(2)).results().map(set -> set.group(1)).toList();
        return fieldsByColumn(update.group(1), columns, fields);
    }

    /** The columns whose value is a question mark. */
    private static List<String> boundColumns(List<String> columns, List<String> values) {
        List<String> bound = new ArrayList<>();
        for (int i = 0; i < Math.min(columns.size(), values.size()); i++) {
            if (values.get(i).equals("?")) {
                bound.add(columns.get(i));
            }
        }
        return bound;
    }

    private static Map<String, String> fieldsByColumn(String table, List<String> columns, List<String> fields) {
        Map<String, String> written = new LinkedHashMap<>();
        if (columns.size() == fields.size()) {
            for (int i = 0; i < columns.size(); i++) {
                written.putIfAbsent(table + "." + columns.get(i), fields.get(i));
            }
        }
        return written;
    }

    private static List<String> items(String list) {
        return Arrays.stream(list.split(",")).map(String::strip).toList();
    }
}
