package io.quiesce.runbooks;

import io.quiesce.runbooks.forms.AskedForm;
import io.quiesce.runbooks.forms.AskedForm.Field;
import io.quiesce.runbooks.forms.AskedForm.Part;
import java.util.List;
import java.util.Optional;

/**
 * The question of an open task, as one person sees it.
 *
 * @param question the id that a built-in question's task had in the first release; otherwise the task's own id
 * @param mayAnswer whether this person may answer, though perhaps not with every choice
 * @param whyNot why the person may not answer; empty if they may
 * @param title the form's heading; empty if it has none
 * @param parts the texts, tables and output that the form shows
 * @param choices the choices open to this person; all choices if the person may not answer
 * @param comment the label of the comment field
 * @param fields the form's input fields other than the decision and the comment
 */
public record TaskQuestion(
        String question,
        boolean mayAnswer,
        String whyNot,
        String title,
        List<Part> parts,
        List<Choice> choices,
        String comment,
        List<Field> fields) {

    public TaskQuestion {
        parts = List.copyOf(parts);
        choices = List.copyOf(choices);
        fields = List.copyOf(fields);
    }

    static TaskQuestion of(String question, AskedForm form, List<Choice> choices, Optional<String> refusal) {
        return new TaskQuestion(
                question,
                refusal.isEmpty(),
                refusal.orElse(""),
                form.title(),
                form.parts(),
                choices,
                form.comment(),
                form.fields());
    }

    /**
     * One of the answers that the task accepts.
     *
     * @param value the value of the variable {@code decision}
     * @param label the name of the choice, in a word or two
     * @param cost the consequences of the choice
     * @param force whether the choice can cause a loss, and therefore needs two people
     * @param needsComment whether the choice is refused without a reason
     * @param whyNot why the choice is currently unavailable; empty if it is available
     */
    public record Choice(String value, String label, String cost, boolean force, boolean needsComment, String whyNot) {

        Choice(String value, String label, String cost, boolean force, boolean needsComment) {
            this(value, label, cost, force, needsComment, "");
        }

        Choice refusedBecause(String reason) {
            return new Choice(value, label, cost, force, needsComment, reason);
        }
    }
}
