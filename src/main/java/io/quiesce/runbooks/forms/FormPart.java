package io.quiesce.runbooks.forms;

import java.util.List;

/**
 * One block of the form's content.
 *
 * @param label the caption of a table or an output; empty for a text
 * @param lines the paragraphs of a text, or the lines of an output
 * @param columns the column headings of a table
 * @param rows the rows of a table, with one cell for each column
 */
public record FormPart(
        FormPartKind kind, String label, List<String> lines, List<String> columns, List<List<String>> rows) {

    public FormPart {
        lines = List.copyOf(lines);
        columns = List.copyOf(columns);
        rows = List.copyOf(rows);
    }
}
