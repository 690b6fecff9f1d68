package io.quiesce.runbooks.forms;

import java.util.List;

/**
 * One block of the form's content.
 *
 * @param label the caption of a table or an output; a text has one only if pages fold it
 * @param lines the paragraphs of a text, or the lines of an output
 * @param columns the column headings of a table
 * @param rows the rows of a table, with one cell for each column
 * @param severities one for each row: its {@code severity} if the row is a finding, otherwise {@code ""}
 */
public record FormPart(
        FormPartKind kind,
        String label,
        List<String> lines,
        List<String> columns,
        List<List<String>> rows,
        List<String> severities) {

    public FormPart {
        lines = List.copyOf(lines);
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
        severities = List.copyOf(severities);
    }

    public FormPart(FormPartKind kind, String label, List<String> lines) {
        this(kind, label, lines, List.of(), List.of(), List.of());
    }
}
