package io.quiesce.steps.templates;

import static io.quiesce.steps.templates.Markdown.code;
import static io.quiesce.steps.templates.Markdown.codes;
import static io.quiesce.steps.templates.Markdown.row;
import static io.quiesce.steps.templates.Markdown.tableHead;

import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.InputHelp;
import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Generates the reference page of the shared steps, phases and questions. */
final class StepsPage {

    static final String FILE = "docs/reference/steps.md";

    private static final String INTRODUCTION = """
            Any runbook can use these. In Camunda Modeler, select an element and choose *Template > Select*, category *Shared*.
            The templates are in `.camunda/element-templates`. The Modeler also describes the templates of each stack, which this page omits.

            | type | how to write it |
            |---|---|
            | nodes | %s |
            | duration | ISO-8601, such as `PT30M`. |
            | command | %s |
            | result | No field: the step sets this variable. |

            A duration or a choice may also be an expression, such as `${drainLimit}`.

            ## Steps

            A step is a service task. One that *changes hosts* needs *Lock cluster* before it on every path. One that *can fail* raises the
            error `StepFailed` after its own retries, and sets `failure` for the form of *Resolve failure*. Catch that error with a boundary
            event. *Needs* names what must come before the step on every path.
            """.formatted(InputHelp.NODES, InputHelp.COMMAND);

    private static final String PHASES = """

            ## Phases

            A phase is a call activity. It asks a person itself when it fails. *Keep the outcome as* names the
            variable that gateways read, such as `${waitOutcome == 'done'}`.
            """;

    private static final String QUESTIONS = """

            ## Questions

            A question is a user task. *Who may answer* lists the groups, by default `operator,approver`. *Keep the answer as* names the
            variable that gateways read.
            """;

    private static final String RUN_COMMAND =
            "It has the fields of the phase [Run command, ask if it fails](#run-command-ask-if-it-fails), but raises `StepFailed`."
                    + " Use it where nobody may skip a failure.";

    private final Map<String, String> sectionByRow = new HashMap<>();

    private StepsPage() {}

    static String text() {
        return new StepsPage().page();
    }

    private String page() {
        StringBuilder page = new StringBuilder(Markdown.head("Steps and phases"));
        page.append(INTRODUCTION);
        List<StepDescription> steps = Templates.of(Category.SHARED, StepTemplate.class).stream()
                .map(StepTemplate::step)
                .toList();
        page.append(tableHead("step", "bean", "changes hosts", "can fail", "needs"));
        steps.forEach(step -> page.append(overview(step)));
        steps.forEach(step -> page.append(section(step)));
        page.append(PHASES);
        Templates.of(Category.SHARED, PhaseTemplate.class).forEach(phase -> page.append(section(phase)));
        page.append(QUESTIONS).append(tableHead("question", "what it is for", "answers", "variable"));
        Templates.of(Category.SHARED, QuestionTemplate.class)
                .forEach(question -> page.append(
                        row(question.name(), question.text(), codes(question.choices()), code(question.answer()))));
        return page.toString();
    }

    private static String overview(StepDescription step) {
        return row(
                step.name(),
                code(step.bean()),
                step.destructive() ? "yes" : "",
                step.raisesStepFailed() ? "yes" : "",
                Markdown.needs(step.order()));
    }

    private String section(StepDescription step) {
        if (step.bean().equals(SharedSteps.RUN_COMMAND)) {
            return section(step.name(), RUN_COMMAND, List.of(), Map.of());
        }

        Map<String, String> sets = new LinkedHashMap<>(step.sets());
        sets.keySet()
                .removeIf(name -> name.equals("failure") || step.input(name).isPresent());
        return section(step.name(), step.text(), step.inputs(), sets);
    }

    private String section(PhaseTemplate phase) {
        String text = "%s Process `%s`, outcomes %s.".formatted(phase.text(), phase.process(), codes(phase.outcomes()));
        return section(phase.name(), text, phase.inputs(), Map.of());
    }

    /** A row that an earlier section has already is replaced by the name of that section. */
    private String section(String name, String text, List<StepInput> inputs, Map<String, String> sets) {
        Map<String, String> rows = new LinkedHashMap<>();
        inputs.forEach(input -> rows.put(input.name(), line(input)));
        sets.forEach((variable, meaning) -> rows.put(variable, row(code(variable), "result", "", meaning)));
        StringBuilder table = new StringBuilder();
        Map<String, List<String>> repeated = new LinkedHashMap<>();
        rows.forEach((variable, row) -> {
            String first = sectionByRow.putIfAbsent(row, name);
            if (first == null) {
                table.append(row);
            } else {
                repeated.computeIfAbsent(first, any -> new ArrayList<>()).add(variable);
            }
        });
        StringBuilder section = new StringBuilder("\n### %s\n\n%s".formatted(name, text));
        repeated.forEach((first, variables) -> section.append(" For %s see *%s*.".formatted(codes(variables), first)));
        return section + "\n" + (table.isEmpty() ? "" : tableHead("field", "type", "default", "meaning") + table);
    }

    /** Leaves out what the introduction says about the input's type. */
    private static String line(StepInput input) {
        String field = input.variable() ? code(input.name()) : "%s (`%s`)".formatted(input.label(), input.name());
        String initial = input.defaultValue().isEmpty() && input.required() ? "required" : code(input.defaultValue());
        String meaning = input.text()
                .replace(InputHelp.NODES, "")
                .replace(InputHelp.COMMAND, "")
                .replace(InputHelp.PLACEHOLDERS, "{{name}} works as in a command.");
        return row(field, type(input), initial, meaning.replaceAll(" +", " ").strip());
    }

    private static String type(StepInput input) {
        return switch (input.kind()) {
            case CHOICE -> codes(input.choices());
            case DURATION -> "duration";
            case NAME -> "name";
            case NUMBER -> "number";
            case NODES -> "nodes";
            case TEXT ->
                switch (input.name()) {
                    case "command", "before", "after" -> "command";
                    case "nodes" -> "nodes";
                    default -> "text";
                };
        };
    }
}
