package io.quiesce.runbooks.questions;

import io.quiesce.runbooks.forms.AskedForm;
import io.quiesce.runbooks.forms.FormField;
import io.quiesce.runbooks.forms.FormPart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The question of an open task, as one person sees it.
 *
 * @param question the fixed id of a built-in question; otherwise the task's own id
 * @param mayAnswer whether this person may answer, though perhaps not with every choice
 * @param whyNot why the person may not answer; empty if they may
 * @param title the form's heading; empty if it has none
 * @param parts the texts, tables and output that the form shows
 * @param choices the choices open to this person; all choices if the person may not answer
 * @param comment the label of the comment field
 * @param fields the form's input fields other than the decision and the comment
 * @param help the path of its section in the manual
 */
public record TaskQuestion(
        String question,
        boolean mayAnswer,
        String whyNot,
        String title,
        List<FormPart> parts,
        List<OfferedChoice> choices,
        String comment,
        List<FormField> fields,
        String help) {

    public TaskQuestion {
        parts = List.copyOf(parts);
        choices = List.copyOf(choices);
        fields = List.copyOf(fields);
    }

    /** Returns a copy with one more part before the others, and one more choice. */
    public TaskQuestion with(FormPart part, OfferedChoice choice) {
        return new TaskQuestion(
                question,
                mayAnswer,
                whyNot,
                title,
                Stream.concat(Stream.of(part), parts.stream()).toList(),
                Stream.concat(choices.stream(), Stream.of(choice)).toList(),
                comment,
                fields,
                help);
    }

    static TaskQuestion of(
            String question, AskedForm form, List<OfferedChoice> choices, Optional<String> refusal, String help) {
        return new TaskQuestion(
                question,
                refusal.isEmpty(),
                refusal.orElse(""),
                form.title(),
                form.parts(),
                choices,
                form.comment(),
                form.fields(),
                help);
    }
}
