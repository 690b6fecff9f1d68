package io.quiesce.steps.drawn;

import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputHelp;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.CommandInputs;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes and parses the inputs of a check. Pure. */
@Described.Part(
        inputs = {
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = InputHelp.NODES,
                    kind = InputKind.NODES,
                    required = true),
            @Described.Input(
                    name = "ask",
                    label = "Which of them are asked?",
                    group = "Where",
                    text = "every: each node gives a result. first: the first node that answers speaks for all.",
                    kind = InputKind.CHOICE,
                    choices = {"every", "first"},
                    defaultValue = "every"),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = "A script or a monitoring plugin. It exits 0 for OK, 1 for a warning or 2 for "
                            + "critical, and prints a sentence. " + InputHelp.COMMAND,
                    kind = InputKind.TEXT,
                    required = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE),
            @Described.Input(
                    name = "within",
                    label = "Timeout",
                    group = "What",
                    text = "How long a gate is retried. One try may take PT2M at most.",
                    kind = InputKind.DURATION,
                    defaultValue = "PT1M"),
            @Described.Input(
                    name = "unknown",
                    label = "An unknown result",
                    group = "Outcome",
                    text = "blocks: like critical. warns: like a warning.",
                    kind = InputKind.CHOICE,
                    choices = {"blocks", "warns"},
                    defaultValue = "blocks"),
            @Described.Input(
                    name = "worst",
                    label = "Counts at worst as",
                    group = "Outcome",
                    text = "Choose warning or note for what the run is meant to repair.",
                    kind = InputKind.CHOICE,
                    choices = {"critical", "warning", "note"},
                    defaultValue = "critical")
        })
final class CheckInputs {

    private CheckInputs() {}

    /** @throws CheckNotSentException if an input is invalid */
    static CheckDefinition read(Run run) {
        CommandSpec spec = CommandSpec.of(SharedSteps.RUN_CHECK, run.inputs());
        String command = spec.command();
        if (!command.matches(CommandInputs.COMMAND)) {
            throw new CheckNotSentException("'command' is '%s', and %s.".formatted(command, CommandInputs.ONE_LINE));
        }
        choice("ask", run.inputs().get("ask"), "every", "first");
        String worst = choice("worst", run.inputs().get("worst"), "critical", "warning", "note");
        return new CheckDefinition(
                spec.nodes(),
                spec.asksEveryNode(),
                command,
                parseTimeout(run.inputs().getOrDefault("within", "")),
                choice("unknown", run.inputs().get("unknown"), "blocks", "warns")
                        .equals("warns"),
                switch (worst) {
                    case "note" -> FindingSeverity.INFORMS;
                    case "warning" -> FindingSeverity.NEEDS_CONSENT;
                    default -> FindingSeverity.BLOCKS;
                });
    }

    private static Duration parseTimeout(String given) {
        String text = given.isBlank() ? "PT1M" : given.strip();
        CommandInputs.timeoutFault(text, true).ifPresent(fault -> {
            throw new CheckNotSentException(fault + ".");
        });
        return Duration.parse(text);
    }

    /** @param choices the first is the default */
    private static String choice(String input, @Nullable String given, String... choices) {
        String word = given == null || given.isBlank() ? choices[0] : given.strip();
        if (!List.of(choices).contains(word)) {
            throw new CheckNotSentException(
                    "'%s' is '%s', expected %s.".formatted(input, word, String.join(" or ", choices)));
        }
        return word;
    }
}
