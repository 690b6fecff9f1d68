package io.quiesce.steps.templates;

import io.quiesce.execution.api.InputKind;
import io.quiesce.execution.catalogue.StepCatalogue;
import io.quiesce.execution.catalogue.StepDescription;
import io.quiesce.execution.catalogue.StepInput;
import io.quiesce.execution.catalogue.StepOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Generates {@code docs/steps.md}, the reference of all steps for editors. */
record StepsPage(StepCatalogue catalogue) {

    private static final String HEAD =
            """
            # Steps

            <!-- Written by `%s`; do not edit. -->

            Every service task of a diagram is one of these steps. In Camunda Modeler draw a task and choose *Template > Select* in the
            panel on the right. Pick the step by its name: its inputs are then the fields of the panel. The Modeler finds the templates
            in `.camunda/element-templates`.

            * You give an *input* in the panel. Some inputs take an expression, such as `${group}`, which hands a process variable on.
              All others take only the text in the diagram.
            * A step reads a *variable* by its name from the process. The run or an earlier step has set it.
            * A step that *acts on hosts* needs a lease: *Take lease* comes before it on every path. The lease says which cluster the step
              works on.
            * Some steps rely on others. *Before it* names what has to come before the step on every path. *After it* names what has to
              follow before the run ends. A choice of a person, such as `destroy`, counts once a second person has confirmed it.
            * A step raises the error `StepFailed` when it could not do its work, after its own tries. A boundary event of its phase must
              catch the error and lead to *Resolve failure*. A step that only refuses a plan nobody approved needs no such event.

            """;

    String text() {
        StringBuilder page = new StringBuilder(HEAD.formatted(StepFiles.COMMAND));
        page.append("| step | bean | acts on hosts | `StepFailed` |\n|---|---|---|---|\n");
        List<StepDescription> steps = catalogue.all().stream()
                .sorted(Comparator.comparing(StepDescription::name))
                .toList();
        steps.forEach(step -> page.append("| [%s](#%s) | `%s` | %s | %s |\n"
                .formatted(
                        step.name(),
                        anchor(step.name()),
                        step.bean(),
                        step.destructive() ? "yes" : "no",
                        step.raisesStepFailed() ? "yes" : "no")));
        steps.forEach(step -> page.append(section(step)));
        return page.toString();
    }

    private String section(StepDescription step) {
        StringBuilder text = new StringBuilder();
        text.append("\n## %s\n\n%s\n\n".formatted(step.name(), step.text()));
        text.append("Bean `${%s}`, template `%s`, version %d. %s %s\n"
                .formatted(
                        step.bean(),
                        step.template(),
                        step.version(),
                        step.destructive() ? "Acts on hosts." : "Changes nothing on hosts.",
                        step.raisesStepFailed() ? "Raises `StepFailed`." : "Raises no error."));
        text.append(order(step.order()));
        if (!step.inputs().isEmpty()) {
            text.append("\n| reads | is | kind | default | what it means |\n|---|---|---|---|---|\n");
            step.inputs()
                    .forEach(input -> text.append("| `%s` | %s | %s | %s | %s |\n"
                            .formatted(
                                    input.name(),
                                    (input.variable() ? "variable" : "input") + (input.required() ? ", required" : ""),
                                    kind(input),
                                    input.defaultValue().isEmpty() ? "" : code(input.defaultValue()),
                                    cell(input.text()))));
        }
        if (!step.sets().isEmpty()) {
            text.append("\n| sets | to |\n|---|---|\n");
            step.sets().forEach((name, what) -> text.append("| `%s` | %s |\n".formatted(name, cell(what))));
        }
        return text.toString();
    }

    private String order(StepOrder order) {
        List<String> before = new ArrayList<>();
        if (order.plan()) {
            before.add("an approved plan");
        }
        if (order.force().isPresent()) {
            before.add(name(StepOrder.FORCE + order.force().get()));
        }
        order.needs().forEach(need -> before.add(names(need)));
        return (before.isEmpty() ? "" : "\nBefore it: " + String.join("; ", before) + ".\n")
                + (order.owes().isEmpty() ? "" : "\nAfter it: " + names(order.owes()) + ".\n");
    }

    private String names(Set<String> beans) {
        return beans.stream().map(this::name).sorted().collect(Collectors.joining(" or "));
    }

    private String name(String bean) {
        return catalogue
                .find(bean)
                .map(step -> "[%s](#%s)".formatted(step.name(), anchor(step.name())))
                .orElseGet(() -> "the choice `%s`".formatted(bean.replace(StepOrder.FORCE, "")));
    }

    private static String kind(StepInput input) {
        String kind = input.kind() == InputKind.CHOICE
                ? input.choices().stream().map(choice -> "`" + choice + "`").collect(Collectors.joining(", "))
                : input.kind().name().toLowerCase(Locale.ROOT);
        return input.kind() == InputKind.TEXT && !input.pattern().isEmpty()
                ? kind + " that matches " + code(input.pattern())
                : kind;
    }

    private static String code(String text) {
        return "`" + cell(text) + "`";
    }

    /** A bar would end the cell. */
    private static String cell(String text) {
        return text.replace("|", "\\|");
    }

    /** Returns the anchor that GitHub and GitLab give a heading. */
    static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
    }
}
