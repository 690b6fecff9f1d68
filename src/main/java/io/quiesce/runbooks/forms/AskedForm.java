package io.quiesce.runbooks.forms;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content and the input fields of a form, filled with the values of one moment.
 *
 * @param title its heading; empty if it has none
 * @param parts its texts, tables and output, in the form's order
 * @param choices the options for the decision, in the form's order
 * @param comment the label of the comment field; empty if there is none
 * @param fields the other input fields
 */
public record AskedForm(String title, List<Part> parts, List<Choice> choices, String comment, List<Field> fields) {

    /** Stands in at a task that has no form. */
    public static final AskedForm NONE = new AskedForm("", List.of(), List.of(), "", List.of());

    public AskedForm {
        parts = List.copyOf(parts);
        choices = List.copyOf(choices);
        fields = List.copyOf(fields);
    }

    /** Paragraphs of text, a table, or what a host has printed. */
    public enum Kind {
        text,
        table,
        output
    }

    /**
     * One block of the form's content.
     *
     * @param label the caption of a table or an output; empty for a text
     * @param lines the paragraphs of a text, or the lines of an output
     * @param columns the column headings of a table
     * @param rows the rows of a table, with one cell for each column
     */
    public record Part(Kind kind, String label, List<String> lines, List<String> columns, List<List<String>> rows) {

        public Part {
            lines = List.copyOf(lines);
            columns = List.copyOf(columns);
            rows = List.copyOf(rows);
        }
    }

    /**
     * A value that the decision can have.
     *
     * @param name its label, in a word or two
     * @param cost the consequences of choosing it
     */
    public record Choice(String value, String name, String cost) {}

    /**
     * An input field other than the decision and the comment.
     *
     * @param type the component type, such as {@code number} or {@code textfield}
     * @param options the values to choose from; empty for free input
     * @param initial the prefilled value; null if there is none
     */
    public record Field(
            String key,
            String type,
            String label,
            String description,
            boolean required,
            List<Option> options,
            @Nullable Object initial) {

        public Field {
            options = List.copyOf(options);
        }
    }

    public record Option(String value, String label) {}
}
