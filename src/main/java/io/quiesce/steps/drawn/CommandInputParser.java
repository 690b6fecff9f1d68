package io.quiesce.steps.drawn;

import static io.quiesce.steps.support.StepFailureReason.INVALID_INPUT;
import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.StepKind;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.CommandPace;
import io.quiesce.steps.support.RunScope;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parses the inputs of a command step. Pure. */
final class CommandInputParser {

    private static final int MAX_LINE = 3900;

    private CommandInputParser() {}

    /**
     * Returns the parsed command for all selected nodes, even those that the run leaves out.
     *
     * @param values the values of the placeholders, by name
     * @throws StepRefusedException if an input is missing or invalid; nothing is sent then
     */
    static ParsedCommand read(Run run, CommandSpec spec, RunScope scope, Map<String, List<String>> values) {
        requireOneOf(run.inputs().getOrDefault("acts", "no"), "acts", "yes", "no");
        boolean isChange = spec.kind() == StepKind.change;
        List<Target> targets = targets(spec.nodes(), scope);
        String line = line(spec.command());
        Duration timeout = parseTimeout(run.inputs().getOrDefault("within", "PT1M"), isChange);
        Set<Integer> exitCodes = exitCodes(run.inputs().getOrDefault("exitCodes", "0"));
        boolean raises = requireOneOf(run.inputs().getOrDefault("onFailure", "raise"), "onFailure", "raise", "note")
                .equals("raise");
        CommandPace pace = pace(spec, scope);
        String how = matching("answer", run.inputs().getOrDefault("answer", AnswerFormat.TEXT), AnswerFormat.PATTERN);
        Optional<String> keepAs = unlessBlank(run.inputs().get("keepAs")).map(String::strip);
        ExpectedResult expected = new ExpectedResult(exitCodes, raises, new AnswerFormat(how), keepAs);
        Map<String, String> hooks = new HashMap<>();
        if (RebootSettings.isHook(line)) {
            if (!isChange) {
                throw refusal("'%s' is a change, but the step is marked read-only.".formatted(line));
            }
            scope.cluster()
                    .nodes()
                    .forEach(node -> node.reboot().lineFor(line).ifPresent(hook -> hooks.put(node.name(), hook)));
        }
        ParsedCommand order = new ParsedCommand(targets, line, values, hooks, timeout, isChange, pace, expected);
        // a line that cannot be filled in is refused before the first node gets its command
        for (String sent : order.lines()) {
            targets.forEach(target -> order.filled(sent, target));
            CommandInputs.valueFault(sent, scope, values).ifPresent(CommandInputParser::refuse);
        }
        return order;
    }

    private static CommandPace pace(CommandSpec spec, RunScope scope) {
        return new CommandPace(
                matching("atOnce", spec.pace(), CommandPace.PATTERN),
                unlessBlank(spec.before()).map(CommandInputParser::line),
                unlessBlank(spec.after()).map(CommandInputParser::line),
                spec.askOn().isEmpty() ? List.of() : targets(spec.askOn(), scope));
    }

    private static Optional<String> unlessBlank(@Nullable String text) {
        return text == null || text.isBlank() ? Optional.empty() : Optional.of(text);
    }

    private static List<Target> targets(String selector, RunScope scope) {
        scope.refusal(selector).ifPresent(why -> {
            throw ParsedCommand.refusal(NO_NODE_SELECTED, why);
        });
        return scope.targets(scope.selectedNodes(selector));
    }

    private static Duration parseTimeout(String text, boolean isChange) {
        CommandInputs.timeoutFault(text, isChange).ifPresent(fault -> refuse(fault + "."));
        return Duration.parse(text);
    }

    private static Set<Integer> exitCodes(String text) {
        if (!text.matches(CommandInputs.EXIT_CODES)) {
            throw refusal("'exitCodes' is '%s', expected numbers from 0 to 255 separated by commas.".formatted(text));
        }
        CommandInputs.exitCodeFault(text).ifPresent(fault -> refuse(fault + "."));
        return CommandInputs.numbers(text).collect(Collectors.toUnmodifiableSet());
    }

    private static StepRefusedException refusal(String why) {
        return ParsedCommand.refusal(INVALID_INPUT, why);
    }

    private static void refuse(String why) {
        throw refusal(why);
    }

    private static String line(String line) {
        if (line.isBlank()) {
            throw refusal("No command is given.");
        }
        if (line.length() > MAX_LINE) {
            throw refusal("The command has %d characters, expected at most %d.".formatted(line.length(), MAX_LINE));
        }
        if (line.contains("\n") || line.contains("\r")) {
            throw refusal("The command has several lines, expected one: '%s'.".formatted(line));
        }
        if (line.contains("${") || line.contains("#{")) {
            throw refusal("The command contains '${' or '#{', which the engine would replace: '%s'.".formatted(line));
        }
        return line.strip();
    }

    private static String matching(String name, String given, String pattern) {
        String value = given.strip();
        if (!value.matches(pattern)) {
            throw refusal("'%s' is '%s', expected %s.".formatted(name, value, pattern));
        }
        return value;
    }

    private static String requireOneOf(String word, String input, String one, String other) {
        if (!word.equals(one) && !word.equals(other)) {
            throw refusal("'%s' is '%s', expected %s or %s.".formatted(input, word, one, other));
        }
        return word;
    }
}
