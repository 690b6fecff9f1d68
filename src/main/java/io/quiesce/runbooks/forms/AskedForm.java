package io.quiesce.runbooks.forms;

import java.util.List;

/**
 * The content and the input fields of a form, filled with the values of one moment.
 *
 * @param title its heading; empty if it has none
 * @param parts its texts, tables and output, in the form's order
 * @param choices the options for the decision, in the form's order
 * @param comment the label of the comment field; empty if there is none
 * @param fields the other input fields
 */
public record AskedForm(
        String title, List<FormPart> parts, List<FormChoice> choices, String comment, List<FormField> fields) {

    /** Stands in at a task that has no form. */
    public static final AskedForm NONE = new AskedForm("", List.of(), List.of(), "", List.of());

    public AskedForm {
        parts = List.copyOf(parts);
        choices = List.copyOf(choices);
        fields = List.copyOf(fields);
    }
}
