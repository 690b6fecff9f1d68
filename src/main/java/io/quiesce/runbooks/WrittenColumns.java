package io.quiesce.runbooks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ibatis.mapping.BoundSql;
import org.apache.ibatis.mapping.ParameterMapping;

/** Parses an SQL statement of the engine to find which entity field is written to which column. */
final class WrittenColumns {

    private static final Pattern INSERT =
            Pattern.compile("\\s*insert\\s+into\\s+(\\S+?)\\s*\\((.*?)\\)\\s*values\\s*\\((.*)\\)\\s*", options());
    private static final Pattern UPDATE = Pattern.compile("\\s*update\\s+(\\S+)\\s+set\\s+(.*)", options());
    private static final Pattern SET = Pattern.compile("(\\w+)\\s*=\\s*\\?");

    private WrittenColumns() {}

    private static int options() {
        return Pattern.CASE_INSENSITIVE | Pattern.DOTALL;
    }

    /** The fields by {@code table.column}; empty if the statement is of another form. */
    static Map<String, String> of(BoundSql sql) {
        return of(
                sql.getSql(),
                sql.getParameterMappings().stream()
                        .map(ParameterMapping::getProperty)
                        .toList());
    }

    /** @param fields the entity fields bound to the question marks, in order */
    static Map<String, String> of(String sql, List<String> fields) {
        Matcher insert = INSERT.matcher(sql);
        if (insert.matches()) {
            return together(insert.group(1), inserted(words(insert.group(2)), words(insert.group(3))), fields);
        }
        Matcher update = UPDATE.matcher(sql);
        return update.matches()
                ? together(
                        update.group(1),
                        SET.matcher(update.group(2))
                                .results()
                                .map(set -> set.group(1))
                                .toList(),
                        fields)
                : Map.of();
    }

    /** The columns whose value is a question mark. */
    private static List<String> inserted(List<String> columns, List<String> values) {
        List<String> asked = new ArrayList<>();
        for (int i = 0; i < Math.min(columns.size(), values.size()); i++) {
            if (values.get(i).equals("?")) {
                asked.add(columns.get(i));
            }
        }
        return asked;
    }

    private static Map<String, String> together(String table, List<String> columns, List<String> fields) {
        Map<String, String> together = new LinkedHashMap<>();
        if (columns.size() == fields.size()) {
            for (int i = 0; i < columns.size(); i++) {
                together.putIfAbsent(table + "." + columns.get(i), fields.get(i));
            }
        }
        return together;
    }

    private static List<String> words(String list) {
        return Arrays.stream(list.split(",")).map(String::strip).toList();
    }
}
