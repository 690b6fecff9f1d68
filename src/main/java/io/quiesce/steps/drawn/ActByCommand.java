package io.quiesce.steps.drawn;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputHelp;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.CommandPace;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Runs a command whose inputs are set on the call activity, so that a runbook needs only that one element. */
@Described(
        name = "Run the command",
        internal = true,
        text = "Runs the command that is set on the call activity.",
        check = CommandInputs.ChangeByDefault.class,
        inputsOfCall = true,
        inputs = {
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = "Where the command runs. " + InputHelp.NODES,
                    kind = InputKind.NODES,
                    required = true),
            @Described.Input(
                    name = "atOnce",
                    label = "On how many nodes at a time",
                    group = "Where",
                    text = "all: on all of them together. 1: on one after the other. 2 or more: on so many at a time."
                            + " any: on the first that answers. A script passes to the next node by exit code 69.",
                    kind = InputKind.TEXT,
                    pattern = CommandPace.PATTERN,
                    message = CommandPace.MISMATCH,
                    defaultValue = CommandSpec.ALL),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = "What to run. " + InputHelp.COMMAND
                            + " {{each}} is the node that runs it. Write no quotes around a value."
                            + " A person may have it sent again where it failed, so make it safe to repeat.",
                    kind = InputKind.TEXT,
                    required = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE),
            @Described.Input(
                    name = "acts",
                    label = "Does it change something?",
                    group = "What",
                    text =
                            "You must choose. no: a read-only command, which is killed at its timeout. yes: a change, which needs the"
                                    + " approval, starts once on each node, and keeps running after its timeout.",
                    kind = InputKind.CHOICE,
                    choices = {"no", "yes"}),
            @Described.Input(
                    name = "within",
                    label = "Timeout",
                    group = "What",
                    text =
                            "How long the command may take. The maximum is PT10M for a read-only command, P7D for a change.",
                    kind = InputKind.DURATION,
                    defaultValue = "PT10M"),
            @Described.Input(
                    name = "exitCodes",
                    label = "Exit codes that are as expected",
                    group = "Outcome",
                    text = "Numbers separated by commas.",
                    kind = InputKind.TEXT,
                    pattern = CommandInputs.EXIT_CODES,
                    message = "is not a list of exit codes such as 0, 3",
                    defaultValue = "0"),
            @Described.Input(
                    name = "onFailure",
                    label = "If it ends otherwise",
                    group = "Outcome",
                    text = "ask: an operator decides how to continue. note: the run records it and continues.",
                    kind = InputKind.CHOICE,
                    choices = {ActByCommand.ASK, "note"},
                    defaultValue = ActByCommand.ASK),
            @Described.Input(
                    name = "before",
                    label = "Check before each node",
                    group = "Pace",
                    text = "Must exit 0 before the command is sent to a node. {{each}} is that node.",
                    kind = InputKind.TEXT,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE),
            @Described.Input(
                    name = "after",
                    label = "Check after each node",
                    group = "Pace",
                    text = "Must exit 0 before the next node may follow. It is polled until the timeout.",
                    kind = InputKind.TEXT,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE),
            @Described.Input(
                    name = "askOn",
                    label = "Where the checks run",
                    group = "Pace",
                    text = "The first of these nodes that answers. Empty: the node itself.",
                    kind = InputKind.NODES),
            @Described.Input(
                    name = "answer",
                    label = "What is the answer?",
                    group = "Answer",
                    text = "text: all that it prints. lines: each line is a value. code: the exit code. "
                            + "/name/of/field: a field of the JSON document that it prints; a list has several values.",
                    kind = InputKind.TEXT,
                    pattern = AnswerFormat.PATTERN,
                    message = "is neither text, lines, code nor the path to a field such as /a/b",
                    defaultValue = AnswerFormat.TEXT),
            @Described.Input(
                    name = "keepAs",
                    label = "Keep the answer as",
                    group = "Answer",
                    text =
                            "A name for it, if it is needed. Gateways read it as ${name}, and later commands as {{name}}. Several "
                                    + "nodes have to give the same answer. It is empty if the command fails.",
                    kind = InputKind.NAME)
        },
        sets = @Described.Sets(name = CallActivityInputs.ANSWER, text = "the answer, if the call keeps it"),
        changes = NodeScope.SELECTED_BY_TASK)
@Component
public final class ActByCommand implements Step {

    static final String ASK = "ask";

    private final DrawnCommand command;

    ActByCommand(DrawnCommand command) {
        this.command = command;
    }

    @Override
    public Outcome run(Run run) {
        Map<String, String> given = new TreeMap<>(run.inputs());
        given.replace("onFailure", ASK, "raise");
        return command.run(run.with(given), SharedSteps.ACT_BY_COMMAND, name -> CallActivityInputs.ANSWER);
    }
}
