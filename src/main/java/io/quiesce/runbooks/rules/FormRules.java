package io.quiesce.runbooks.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.inventory.Names;
import io.quiesce.inventory.Stack;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.forms.Form;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import io.quiesce.runbooks.rules.model.ParsedForm;
import io.quiesce.runbooks.rules.model.RunbookStartVariables;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/** Checks that people get a form wherever they need one, and that it works in this engine's Tasklist. */
final class FormRules {

    /** The field types of form-js 1.8.7, except the dynamic list. Once used, that list blocks completing the task. */
    private static final Set<String> FIELD_TYPES = Set.of(
            "button",
            "checkbox",
            "checklist",
            "datetime",
            "expression",
            "group",
            "html",
            "iframe",
            "image",
            "number",
            "radio",
            "select",
            "separator",
            "spacer",
            "table",
            "taglist",
            "text",
            "textarea",
            "textfield");

    private static final Set<String> TYPED = Set.of("textarea", "textfield");

    /** The engine keeps a text in a column of 4000 characters. */
    private static final int MAX_LENGTH = 3900;

    private FormRules() {}

    private static Stream<FormUse> uses(Contents contents) {
        return contents.all().flatMap(FormRules::usesIn);
    }

    private static Stream<FormUse> usesIn(Diagram diagram) {
        boolean isRunbook = ProcessRules.isRunbook(diagram);
        Stream<StartEvent> startsByPeople = diagram.childrenOf(diagram.process(), StartEvent.class)
                .filter(start -> isRunbook && start.getEventDefinitions().isEmpty());
        return Stream.concat(diagram.all(UserTask.class), startsByPeople).map(node -> FormUse.of(diagram, node));
    }

    static Stream<Violation> missingForm(Contents contents) {
        return uses(contents)
                .filter(use -> use.key() == null)
                .filter(use -> use.ref() != null || needsForm(use))
                .filter(use -> contents.form(use.ref()).isEmpty())
                .filter(use -> use.ref() == null || !contents.read().mayHold(use.ref()))
                .map(use -> use.ref() == null ? FormSentences.noForm(use) : FormSentences.formNotDeployed(use));
    }

    /** A task without choices needs no form, because Tasklist offers a button to complete it. Nor does a status runbook. */
    private static boolean needsForm(FormUse use) {
        if (!(use.node() instanceof UserTask task)) {
            return !Stack.onlyReports(use.diagram().id());
        }
        return ExtensionProperty.find(task, "choices").isPresent();
    }

    /** Reports start forms that submit a misspelled or reserved variable, or lack a required one. */
    static Stream<Violation> startFormMisfit(Contents contents) {
        return uses(contents).filter(use -> use.node() instanceof StartEvent).flatMap(use -> misfits(contents, use));
    }

    /** An editor may add fields, as long as no step uses the same name for something else. */
    private static Stream<Violation> misfits(Contents contents, FormUse use) {
        RunbookStartVariables start =
                contents.originals().startOf(use.diagram().id()).orElse(null);
        ParsedForm form = contents.form(use.ref()).orElse(null);
        if (start == null || form == null) {
            return Stream.empty();
        }
        Set<String> notGiven = new TreeSet<>(start.required());
        notGiven.addAll(start.optional());
        notGiven.removeAll(form.keys());
        List<String> problems = new ArrayList<>();
        Set<String> ofEditor = new TreeSet<>(form.keys());
        ofEditor.removeIf(start::takes);
        for (String key : ofEditor) {
            Optional<String> meant = Names.surelyMeant(key, notGiven);
            if (meant.isPresent()) {
                problems.add(FormSentences.misspelledKey(form, key, meant.get()));
            } else if (contents.isOfSteps(key)) {
                problems.add(FormSentences.reservedKey(form, key));
            }
        }
        notGiven.retainAll(start.required());
        notGiven.forEach(key -> problems.add(FormSentences.missingKey(form, key)));
        return problems.stream().map(problem -> FormSentences.startMisfit(use, problem));
    }

    static Stream<Violation> formReference(Contents contents) {
        return uses(contents)
                .filter(use -> use.key() != null || (use.ref() != null && !"deployment".equals(use.binding())))
                .map(FormSentences::looseReference);
    }

    static Stream<Violation> choicesNotOffered(Contents contents) {
        return uses(contents)
                .filter(use -> use.node() instanceof UserTask && needsForm(use))
                .flatMap(use -> choiceMisfits(contents, use).stream());
    }

    private static List<Violation> choiceMisfits(Contents contents, FormUse use) {
        List<String> choices = DrawnQuestion.listProperty(use.node(), "choices");
        if (choices.isEmpty()) {
            return List.of(FormSentences.noChoices(use));
        }
        List<Violation> violations = new ArrayList<>();
        for (String property : List.of("commentFor", "forceful")) {
            DrawnQuestion.listProperty(use.node(), property).stream()
                    .filter(word -> !choices.contains(word))
                    .forEach(word -> violations.add(FormSentences.unknownChoice(use, property, word, choices)));
        }
        contents.form(use.ref())
                .flatMap(form -> optionMisfit(use, form, choices))
                .ifPresent(violations::add);
        contents.form(use.ref())
                .filter(form -> isDecisionLocked(contents, form, choices))
                .ifPresent(form -> violations.add(FormSentences.decisionLocked(use, form)));
        return violations;
    }

    private static Stream<Form.Part> decisions(ParsedForm form) {
        return form.form()
                .submitted()
                .filter(answer -> answer.variable().equals("decision") && answer.isWholeVariable());
    }

    /** Whether the form has a field for the decision, and no person could ever use it. */
    private static boolean isDecisionLocked(Contents contents, ParsedForm form, List<String> choices) {
        return decisions(form).findAny().isPresent()
                && decisions(form).allMatch(decision -> {
                    // a read-only field still submits its default, which is enough if there is no other choice
                    boolean isPreset = choices.equals(
                            List.of(decision.json().path("defaultValue").asText()));
                    return decision.withGroups()
                            .anyMatch(part -> FeelRules.isAlwaysTrue(
                                            part.path("conditional").path("hide"), contents.budget())
                                    || (!isPreset && FeelRules.isAlwaysTrue(part.path("readonly"), contents.budget())));
                });
    }

    /** Skips a form whose options come from a variable or an expression. They are known only at run time. */
    private static Optional<Violation> optionMisfit(FormUse use, ParsedForm form, List<String> choices) {
        List<JsonNode> decisions = decisions(form).map(Form.Part::json).toList();
        if (decisions.stream().anyMatch(field -> field.has("valuesKey") || field.has("valuesExpression"))) {
            return Optional.empty();
        }
        Set<String> offered = new LinkedHashSet<>();
        decisions.forEach(field -> offered.addAll(field.path("values").findValuesAsText("value")));
        if (offered.equals(Set.copyOf(choices))) {
            return Optional.empty();
        }
        return Optional.of(FormSentences.otherOptions(use, form, offered, choices));
    }

    static Stream<Violation> fieldNotShown(ParsedForm form) {
        return form.fields().stream()
                .filter(field -> !isShown(field))
                .map(field -> FormSentences.fieldNotShown(form, field, FIELD_TYPES));
    }

    private static boolean isShown(JsonNode field) {
        String url = field.path("url").asText();
        return FIELD_TYPES.contains(type(field)) && (!type(field).equals("iframe") || url.startsWith("https://"));
    }

    private static String type(JsonNode field) {
        return field.path("type").asText();
    }

    static Stream<Violation> textWithoutLimit(ParsedForm form) {
        return form.fields().stream()
                .filter(field -> TYPED.contains(type(field)))
                .filter(field -> {
                    int longest = field.path("validate").path("maxLength").asInt(Integer.MAX_VALUE);
                    return longest < 1 || longest > MAX_LENGTH;
                })
                .map(field -> FormSentences.textWithoutLimit(form, field, MAX_LENGTH));
    }
}
