package io.quiesce.steps.templates;

import static io.quiesce.steps.templates.Markdown.code;
import static io.quiesce.steps.templates.Markdown.codes;
import static io.quiesce.steps.templates.Markdown.row;
import static io.quiesce.steps.templates.Markdown.tableHead;

import io.quiesce.run.catalogue.StepDescription;
import io.quiesce.run.catalogue.StepInput;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the list of the steps that serve one stack only, or only a shared phase. */
final class StackStepsPage {

    static final String FILE = "docs/development/stack-steps.md";

    private static final String INTRODUCTION =
            """
            These steps serve one stack, or are parts of a [shared phase](../reference/phases.md). Ceph has none: its diagrams use shared
            steps only. The Modeler shows the description of each step, and also has a template for each phase and question of a stack.
            The `@Described` annotation of the step's class explains its variables.

            A step in **bold** changes hosts. Every step can raise `StepFailed`, unless it has a †. *Needs* names what must come before it on
            every path, and *then* what must follow before the run ends.
            """;

    private StackStepsPage() {}

    static String text() {
        StringBuilder page = new StringBuilder(Markdown.head("Stack and internal steps")).append(INTRODUCTION);
        for (Category category : Category.values()) {
            List<StepTemplate> steps = Templates.of(category, StepTemplate.class);
            if (category != Category.SHARED && !steps.isEmpty()) {
                page.append("\n## %s\n".formatted(category.label()));
                page.append(tableHead("step", "bean", "reads", "sets", "needs"));
                steps.forEach(template -> page.append(line(template.step())));
            }
        }
        return page.toString();
    }

    private static String line(StepDescription step) {
        String name = step.destructive() ? "**" + step.name() + "**" : step.name();
        String then = step.order().owes().isEmpty()
                ? ""
                : "then " + Markdown.anyOf(step.order().owes());
        return row(
                name + (step.raisesStepFailed() ? "" : "†"),
                code(step.bean()),
                codes(step.inputs().stream().map(StepInput::name).toList()),
                codes(step.sets().keySet().stream()
                        .filter(variable -> !variable.equals("failure"))
                        .toList()),
                Stream.of(Markdown.needs(step.order()), then)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("; ")));
    }
}
