package io.quiesce.steps;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.FilledLine;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.steps.AnswerForm.CommandAnswer;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Failure;
import io.quiesce.work.GivenByCall;
import io.quiesce.work.InputKind;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import io.quiesce.work.StepRefused;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

@Described(
        name = "Sample by a command",
        text = "The step asks one node how much is left to wait for. The command stands in the call of Wait until.",
        parts = Drains.class,
        inputs = {
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = "The first of these nodes that answers is asked. You can write all, node, a role, or names.",
                    kind = InputKind.TEXT,
                    required = true,
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = "One line for the shell of the node. It only reads, and is run again and again. "
                            + CommandInputs.PLACEHOLDERS,
                    kind = InputKind.TEXT,
                    required = true,
                    variable = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE,
                    ofCall = true),
            @Described.Input(
                    name = "left",
                    label = "What is left?",
                    group = "What",
                    text = "code: nothing once the command exits 0. text: the number that it prints. lines: the "
                            + "lines that it prints. /name/of/field: the number or the list in a field of the JSON "
                            + "document that it prints.",
                    kind = InputKind.TEXT,
                    variable = true,
                    pattern = AnswerForm.PATTERN,
                    message = "is neither code, text, lines nor the way to a field such as /a/b",
                    defaultValue = "code",
                    ofCall = true),
            @Described.Input(
                    name = "unit",
                    label = "What is counted",
                    group = "What",
                    text = "In the plural, such as placement groups.",
                    kind = InputKind.TEXT,
                    variable = true,
                    defaultValue = "things",
                    ofCall = true)
        },
        doneWhen = "drained")
@Component
final class SampleCommand implements Step {

    static final String BEAN = "sampleCommand";

    /** Failures bear the name of the phase that an editor calls, not that of this step. */
    private static final String PHASE_NAME = "Wait until";

    private static final String SKIPPING = "The run goes on without knowing whether anything is left to wait for.";
    private static final Duration DEADLINE = Duration.ofMinutes(1);

    private final ChosenNodes nodes;
    private final RunValues values;
    private final Drains drains;

    SampleCommand(ChosenNodes nodes, RunValues values, Drains drains) {
        this.nodes = nodes;
        this.values = values;
        this.drains = drains;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String how = assignment.inputs().getOrDefault("left", AnswerForm.CODE);
        String line = assignment.input("command");
        RunScope scope = nodes.scope(assignment.rootId());
        Map<String, List<String>> placeholders = values.of(scope);
        Map<Target, String> silent = new TreeMap<>();
        for (Target target : nodes.of(assignment, scope)) {
            placeholders.put(CommandOrder.EACH, List.of(target.node()));
            CommandResult result =
                    assignment.runner().run(target, Command.read("wait-until", filled(line, placeholders), DEADLINE));
            if (result instanceof Exited exited && isSample(how, exited)) {
                return sampled(assignment, target, how, exited);
            }
            silent.put(target, Reading.endingText(result));
        }
        return Outcome.disturbed(Failures.onNodes(PHASE_NAME, silent, SKIPPING).withCommand(line, ""));
    }

    /** In mode {@code code}, even an exit by timeout(1) is a sample; a failure to run is not. */
    static boolean isSample(String how, Exited exited) {
        return exited.ok() || (how.equals(AnswerForm.CODE) && exited.hasRun());
    }

    private Outcome sampled(Assignment assignment, Target target, String how, Exited exited) {
        String drain = GivenByCall.phaseOf(assignment);
        String unit = assignment.inputs().getOrDefault("unit", "things");
        try {
            OutstandingWork left = OutstandingWork.of(how, exited);
            List<DrainRow> rows = new ArrayList<>();
            left.names().forEach(name -> rows.add(new DrainRow(name, target.node(), "")));
            return drains.sampled(assignment, drain, unit, left.number(), rows);
        } catch (IllegalArgumentException unreadable) {
            return Outcome.failed(
                    Failures.onNodes(PHASE_NAME, Map.of(target, String.valueOf(unreadable.getMessage())), SKIPPING));
        }
    }

    /**
     * The number of things to wait for.
     *
     * @param names those of them that the host has named
     */
    record OutstandingWork(long number, List<String> names) {

        static OutstandingWork of(String how, Exited exited) {
            if (how.equals(AnswerForm.CODE)) {
                return exited.ok()
                        ? new OutstandingWork(0, List.of())
                        : new OutstandingWork(1, List.of(Reading.endingText(exited)));
            }
            CommandAnswer answer = new AnswerForm(how).of(exited);
            if (answer.isList()) {
                return new OutstandingWork(answer.values().size(), answer.values());
            }
            String number = String.join("", answer.values());
            if (!number.matches("[0-9]{1,15}")) {
                throw new IllegalArgumentException("it answered '%s', expected a number".formatted(number));
            }
            return new OutstandingWork(Long.parseLong(number), List.of());
        }
    }

    private static String filled(String line, Map<String, List<String>> values) {
        try {
            return FilledLine.of(line).with(values);
        } catch (IllegalArgumentException unusable) {
            Failure failure = Failure.of(PHASE_NAME, "Nothing was sent. " + CommandInputs.lineFault(line, unusable));
            throw new StepRefused(failure.withCommand(line, "").skippedBy(SKIPPING));
        }
    }
}
