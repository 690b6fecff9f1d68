package io.quiesce.steps.templates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quiesce.execution.api.InputKind;
import io.quiesce.execution.catalogue.StepInput;
import io.quiesce.transcript.decisions.Question;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The element template of a question to people. Only its form defines the possible answers.
 *
 * @param file the file name without its extension
 * @param text describes the person's task and the elements that the editor must draw with the question
 * @param type the question that the task declares
 * @param answer the variable that gateways read
 * @param commentFor the answers that need a comment; empty if none does
 * @param forceful the answer that another person has to confirm; empty if there is none
 * @param shown the texts that the editor writes for the person
 */
record QuestionTemplate(
        String file,
        int version,
        String name,
        String text,
        String form,
        Question type,
        String answer,
        String commentFor,
        String forceful,
        List<EditorText> shown) {

    /** A text of the editor. */
    record EditorText(Binding where, StepInput what) {}

    static final List<QuestionTemplate> ALL = List.of(
            new QuestionTemplate(
                    "approvePlan",
                    2,
                    "Approve plan",
                    "A person reads the plan and approves or rejects it. Draw a survey before it.",
                    "approve-plan",
                    Question.APPROVE_PLAN,
                    "planDecision",
                    "reject",
                    "",
                    List.of()),
            new QuestionTemplate(
                    "decideOnLongDrain",
                    2,
                    "Decide on long drain",
                    "A person sees what is left to wait for, and says how to go on. Lead proceed to Confirm force.",
                    "decide-long-wait",
                    Question.LONG_WAIT,
                    "waitDecision",
                    "proceed,abandon",
                    "proceed",
                    List.of(
                            new EditorText(
                                    Binding.EXTENSION,
                                    text(
                                            "question",
                                            "What is to be confirmed?",
                                            "The second person reads this question after proceed.",
                                            "Go on although not everything is done?")),
                            new EditorText(
                                    Binding.EXTENSION,
                                    text(
                                            "cost",
                                            "What does it cost?",
                                            "The second person reads what can be lost by proceed.",
                                            "What it costs depends on what follows.")))),
            new QuestionTemplate(
                    "confirmForce",
                    2,
                    "Confirm force",
                    "A second person confirms or refuses what the first one wants to force. Draw it behind each "
                            + "forceful answer.",
                    "confirm-force",
                    Question.CONFIRM_FORCE,
                    "forceDecision",
                    "",
                    "",
                    List.of()),
            new QuestionTemplate(
                    "resolveFailure",
                    2,
                    "Resolve failure",
                    "A person sees what failed, with the node, the command and its output, and says how to go on. Draw it "
                            + "behind a boundary event that catches StepFailed.",
                    "resolve-failure",
                    Question.RESOLVE_FAILURE,
                    "failureDecision",
                    "skip,abandon",
                    "",
                    List.of()),
            new QuestionTemplate(
                    "askPerson",
                    2,
                    "Ask a person",
                    "A person answers a question of yours with yes or no.",
                    "ask-a-person",
                    Question.CUSTOM,
                    "personDecision",
                    "",
                    "",
                    List.of(new EditorText(
                            Binding.INPUT,
                            text(
                                    "question",
                                    "Question",
                                    "One sentence that can be answered with yes or no. ${name} stands for a variable, such "
                                            + "as an answer that an earlier step has kept.",
                                    "")))));

    private static final String GROUPS = "[A-Za-z0-9][A-Za-z0-9._-]*(,[A-Za-z0-9][A-Za-z0-9._-]*)*";

    private static StepInput text(String name, String label, String text, String first) {
        return input(name, label, text, InputKind.TEXT, "Question", "", "", first);
    }

    private static StepInput input(
            String name,
            String label,
            String text,
            InputKind kind,
            String group,
            String pattern,
            String message,
            String first) {
        return new StepInput(name, label, text, kind, group, true, false, pattern, message, first, List.of(), false);
    }

    ObjectNode tree() {
        TemplateDraft draft = new TemplateDraft(
                        "io.quiesce.questions." + file,
                        version,
                        name,
                        "%s Answers: %s. More in processes/README.md.".formatted(text, String.join(", ", choices())),
                        "bpmn:UserTask")
                .fixed(Binding.ATTRIBUTE, "camunda:formRef", form)
                .fixed(Binding.ATTRIBUTE, "camunda:formRefBinding", "deployment");
        if (choices().contains("confirm")) {
            draft.fixed(Binding.ATTRIBUTE, "camunda:candidateGroups", "approver");
        } else {
            draft.field(
                    Binding.ATTRIBUTE,
                    "camunda:candidateGroups",
                    input(
                            "groups",
                            "Who may answer",
                            "Groups, separated by commas.",
                            InputKind.TEXT,
                            "Answer",
                            GROUPS,
                            "is not a list of groups such as operator,approver",
                            "operator,approver"));
        }
        draft.fixed(Binding.INPUT, "decision", "")
                .fixed(Binding.INPUT, "comment", "")
                .fixed(Binding.INPUT, "cluster", "${execution.processBusinessKey}");
        addFields(draft, Binding.INPUT);
        draft.field(
                        Binding.OUTPUT,
                        "${decision}",
                        input(
                                "answer",
                                "Keep the answer as",
                                "A gateway reads it, such as ${%s == '%s'}."
                                        .formatted(answer, choices().get(0)),
                                InputKind.TEXT,
                                "Answer",
                                PhaseTemplate.NAME,
                                PhaseTemplate.NO_NAME,
                                answer))
                .fixed(Binding.EXTENSION, Question.PROPERTY, type.value())
                .fixed(Binding.EXTENSION, "choices", String.join(",", choices()));
        if (type == Question.LONG_WAIT || type == Question.CONFIRM_FORCE) {
            draft.fixed(Binding.EXTENSION, "closedBy", "drained");
        }
        if (!commentFor.isEmpty()) {
            draft.fixed(Binding.EXTENSION, "commentFor", commentFor);
        }
        if (!forceful.isEmpty()) {
            draft.fixed(Binding.EXTENSION, "forceful", forceful);
        }
        addFields(draft, Binding.EXTENSION);
        return draft.tree();
    }

    private void addFields(TemplateDraft draft, Binding where) {
        shown.stream()
                .filter(field -> field.where() == where)
                .forEach(field -> draft.field(where, field.what().name(), field.what()));
    }

    private List<String> choices() {
        try {
            for (JsonNode field : new ObjectMapper()
                    .readTree(Path.of("forms", form + ".form").toFile())
                    .path("components")) {
                if (field.path("key").asText().equals("decision")) {
                    return field.path("values").findValuesAsText("value");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalStateException("the form %s asks for no decision".formatted(form));
    }
}
