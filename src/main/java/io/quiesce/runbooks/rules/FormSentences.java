package io.quiesce.runbooks.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.runbooks.rules.model.ParsedForm;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Builds the violation messages of {@link FormRules}. */
final class FormSentences {

    private FormSentences() {}

    static Violation noForm(FormUse use) {
        return use.violation(
                Rule.MISSING_FORM,
                "This element has no form.",
                "Choose 'Camunda Form' and the id of a form in the Modeler's group Forms.");
    }

    static Violation formNotDeployed(FormUse use) {
        return use.violation(
                Rule.MISSING_FORM,
                "The form '%s' is not in this deployment.".formatted(use.ref()),
                "Add the file %s.form to the deployment, or correct the id.".formatted(use.ref()));
    }

    static Violation startMisfit(FormUse use, String problem) {
        return use.violation(
                Rule.START_FORM_MISFIT,
                problem + ".",
                "Correct the keys of its fields, or choose the start form of the original.");
    }

    static Violation looseReference(FormUse use) {
        return use.violation(
                Rule.FORM_REFERENCE,
                use.key() != null
                        ? "The form is named by the key '%s', which depends on the file's location."
                                .formatted(use.key())
                        : "The form '%s' may be a different version from the one deployed with the diagram."
                                .formatted(use.ref()),
                "Choose 'Camunda Form', the form's id, and the binding 'deployment'.");
    }

    static Violation textWithoutLimit(ParsedForm form, JsonNode field, int longest) {
        return form.violation(
                Rule.TEXT_WITHOUT_LIMIT,
                field,
                "This field accepts more than the 4000 characters that can be stored.",
                "Set its 'Maximum length' to %d or less.".formatted(longest));
    }

    static String missingKey(ParsedForm form, String key) {
        return form.shows(key)
                ? "The form '%s' does not submit '%s', since the field is disabled or in a group with a path"
                        .formatted(form.id(), key)
                : "The form '%s' does not ask for '%s', which the runbook needs".formatted(form.id(), key);
    }

    static String misspelledKey(ParsedForm form, String key, String meant) {
        return "The form '%s' submits '%s', but perhaps '%s' is meant".formatted(form.id(), key, meant);
    }

    static String reservedKey(ParsedForm form, String key) {
        return "The form '%s' submits '%s', which is a reserved name".formatted(form.id(), key);
    }

    static Violation noChoices(FormUse use) {
        return use.violation(
                Rule.CHOICES_NOT_OFFERED,
                "The property 'choices' is empty, so no answer would be accepted.",
                "List the answers in it, separated by commas.");
    }

    static Violation unknownChoice(FormUse use, String property, String word, List<String> choices) {
        return use.violation(
                Rule.CHOICES_NOT_OFFERED,
                "The property '%s' names '%s', which is not among the choices %s."
                        .formatted(property, word, String.join(", ", choices)),
                "Correct the word, or add it to 'choices'.");
    }

    static Violation otherOptions(FormUse use, ParsedForm form, Set<String> offered, List<String> choices) {
        return use.violation(
                Rule.CHOICES_NOT_OFFERED,
                offered.isEmpty()
                        ? "The form '%s' has no options for 'decision'; the task accepts %s."
                                .formatted(form.id(), String.join(", ", choices))
                        : "The form '%s' offers %s as 'decision'; the task accepts %s."
                                .formatted(form.id(), String.join(", ", offered), String.join(", ", choices)),
                "Give the field with the key 'decision' the same options as the task's property 'choices'.");
    }

    static Violation decisionLocked(FormUse use, ParsedForm form) {
        return use.violation(
                Rule.CHOICES_NOT_OFFERED,
                "In the form '%s', the field 'decision' is always read-only or always hidden, so nobody can choose."
                        .formatted(form.id()),
                "Clear 'Read only' and 'Hide if' of the field, and of the groups around it.");
    }

    static Violation fieldNotShown(ParsedForm form, JsonNode field, Set<String> types) {
        String type = field.path("type").asText();
        boolean isFrame = type.equals("iframe");
        return form.violation(
                Rule.FIELD_NOT_SHOWN,
                field,
                "Tasklist cannot show a field of the type '%s'%s."
                        .formatted(type, isFrame ? " from '" + field.path("url").asText() + "'" : ""),
                isFrame
                        ? "Give it an https:// address."
                        : "Use one of %s.".formatted(String.join(", ", new TreeSet<>(types))));
    }
}
