package io.quiesce.record.results;

import java.util.Comparator;
import java.util.List;

/**
 * The evidence that a step has gathered.
 *
 * @param kind a name for programs, such as {@code flush}; it never changes
 * @param summary one line, such as "12 of 12 volumes flushed"
 * @param rows those that are not OK come first, so that a page which shows only the first rows hides no problem
 */
public record ResultTable(String kind, String title, String summary, List<ResultColumn> columns, List<ResultRow> rows) {

    public ResultTable {
        columns = List.copyOf(columns);
        rows = rows.stream().sorted(Comparator.comparing(ResultRow::ok)).toList();
    }

    ResultTable withoutSecrets() {
        return new ResultTable(
                kind,
                title,
                summary,
                columns,
                rows.stream().map(ResultRow::withoutSecrets).toList());
    }
}
