package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Console;
import io.quiesce.app.cli.Table;
import io.quiesce.app.cli.Text;
import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Field;
import io.quiesce.core.api.Plan;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Question.Choice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Prints one question of a run, and prompts the user for the answer. The decision has no default. */
final class Dialogue {

    /** What the user types to complete a question that has no choices. */
    static final String DONE = "done";

    private final Console console;
    private final QuiesceClient quiesceClient;
    private final Question question;
    private final @Nullable String printedPlan;

    private Dialogue(Console console, QuiesceClient quiesceClient, Question question, @Nullable String printedPlan) {
        this.console = console;
        this.quiesceClient = quiesceClient;
        this.question = question;
        this.printedPlan = printedPlan;
    }

    /** Prints the question with its plan and its choices. */
    static Dialogue print(Console console, QuiesceClient quiesceClient, Question question) {
        Plan plan = question.planHash() == null ? null : quiesceClient.plan(question.run());
        if (plan != null) {
            new PlanText(console).print(plan);
            if (!plan.scripts().isEmpty()) {
                console.line(Text.faint(
                        "To read its scripts: " + quiesceClient.command("plan --scripts --run " + question.run())));
            }
        }
        console.line();
        String title = plan == null ? question.title() : approvalTitle(question, plan);
        console.line(Text.bold(title.contains(question.node()) ? title : title + " (" + question.node() + ")"));
        question.parts().forEach(part -> print(console, part));
        if (!question.parts().isEmpty()) {
            console.line();
        }
        int width = question.choices().stream()
                .mapToInt(choice -> choice.value().length())
                .max()
                .orElse(0);
        for (Choice choice : question.choices()) {
            console.line(
                    "  ",
                    Text.bold(choice.value()),
                    " ".repeat(width + 2 - choice.value().length()),
                    meaning(choice));
        }
        if (!question.mayAnswer()) {
            console.line(Text.warning("You may not answer. " + question.whyNot()));
        }
        return new Dialogue(console, quiesceClient, question, plan == null ? null : plan.hash());
    }

    private static String approvalTitle(Question question, Plan plan) {
        String start = plan.blocked() ? "" : " and start " + question.starts();
        String ofForm = question.title().endsWith(plan.title()) ? "" : question.title() + " - ";
        return ofForm + "Approve this plan" + start + "?";
    }

    private static Text meaning(Choice choice) {
        if (!choice.whyNot().isEmpty()) {
            return Text.faint("Not available. " + choice.whyNot());
        }
        String meaning = choice.cost().isEmpty() ? choice.label() : choice.label() + ": " + choice.cost();
        if (!choice.force()) {
            return new Text(meaning, Text.Style.PLAIN);
        }
        // the shipped forms say so themselves
        return Text.warning(meaning.contains("second person") ? meaning : meaning + " A second person must confirm.");
    }

    private static void print(Console console, Question.Part part) {
        if (!part.label().isEmpty()) {
            console.line(Text.bold(part.label()));
        }
        part.lines().forEach(line -> console.line(part.kind().equals("output") ? "  | " : "", line));
        if (!part.rows().isEmpty()) {
            Table table = new Table(part.columns().toArray(String[]::new));
            part.rows().forEach(row -> table.row(row.toArray()));
            console.table(table);
        }
    }

    /** The hash of the plan that was printed; null if the question has no plan. */
    @Nullable
    String printedPlan() {
        return printedPlan;
    }

    boolean canAsk() {
        return console.interactive() && question.mayAnswer();
    }

    /** Returns the command that answers without a dialogue. */
    String command() {
        return quiesceClient.command("answer %s %s --task %s%s"
                .formatted(
                        question.run(),
                        question.choices().isEmpty() ? DONE : "DECISION",
                        question.task(),
                        printedPlan == null ? "" : " --plan " + printedPlan));
    }

    /** Returns empty if the input ends, or if the question closes or changes meanwhile. */
    Optional<AnswerRequest> ask() {
        String decision = null;
        String comment = null;
        if (!question.choices().isEmpty()) {
            List<String> available = question.choices().stream()
                    .filter(choice -> choice.whyNot().isEmpty())
                    .map(Choice::value)
                    .toList();
            decision = ask("Your answer (" + String.join(", ", available) + "):", available::contains);
            if (decision == null) {
                return Optional.empty();
            }
            if (needsComment(decision)) {
                comment = ask("Comment:", text -> !text.isEmpty());
                if (comment == null) {
                    return Optional.empty();
                }
            }
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        List<Field> asked = new ArrayList<>(question.fields());
        Field skipField = "skip".equals(decision) ? question.skipField() : null;
        if (skipField != null) {
            asked.add(skipField);
            fields.put(skipField.key(), skipField.initial());
        }
        for (Field field : asked) {
            String value = ask(
                    prompt(field),
                    text -> text.isEmpty()
                            ? !field.required() || !field.initial().isEmpty()
                            : field.options().isEmpty() || field.options().contains(text));
            if (value == null) {
                return Optional.empty();
            }
            if (!value.isEmpty()) {
                fields.put(field.key(), value);
            }
        }
        if (decision == null && ask("Type done to complete this task:", DONE::equals) == null) {
            return Optional.empty();
        }
        return Optional.of(new AnswerRequest(decision, comment, printedPlan, fields));
    }

    private boolean needsComment(String decision) {
        return question.choices().stream().anyMatch(choice -> choice.value().equals(decision) && choice.needsComment());
    }

    private static String prompt(Field field) {
        List<String> values = field.type().equals("checkbox") ? List.of("true", "false") : field.options();
        String fallback = field.required() ? "" : " [optional]";
        return field.label()
                + (values.isEmpty() ? "" : " (" + String.join(", ", values) + ")")
                + (field.initial().isEmpty() ? fallback : " [" + field.initial() + "]")
                + ":";
    }

    private @Nullable String ask(String prompt, Predicate<String> valid) {
        Optional<String> typed;
        do {
            typed = console.askWhile(prompt, this::isStillOpen);
        } while (typed.isPresent() && !valid.test(typed.get()));
        return typed.orElse(null);
    }

    private boolean isStillOpen() {
        try {
            return quiesceClient.questions(question.run()).stream()
                    .map(Dialogue::key)
                    .anyMatch(key(question)::equals);
        } catch (RequestFailedException e) {
            // a question outlasts a restart of the server
            return e.isTemporary();
        }
    }

    /** Changes when the question must be printed again. */
    static String key(Question question) {
        return question.task() + " " + question.planHash() + " " + question.mayAnswer() + " " + question.choices();
    }
}
