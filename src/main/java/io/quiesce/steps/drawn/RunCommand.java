package io.quiesce.steps.drawn;

import io.quiesce.core.facts.NodeScope;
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
import org.springframework.stereotype.Component;

/**
 * Takes the command only from the diagram, and the run's node only from the cluster lock. A diagram or an administrator
 * could write process variables of those names.
 *
 * <p>Quiesce does not know what the command does, so it has no probe of its own for it. A change keeps its id when the
 * step is repeated, and therefore starts at most once per visit of the task.
 */
@Described(
        name = "Run command on nodes",
        keywords = {"ssh", "shell", "check", "read-only"},
        version = 5,
        text = "Runs one command line on nodes. A read-only command may be repeated, and is killed "
                + "at its timeout. A change keeps running after its timeout. Each time the run reaches "
                + "the task, a change starts at most once on each node, even if the connection is lost "
                + "or the engine restarts. A retry after a failure waits for a copy that still runs, "
                + "and skips the nodes where it has finished. If the run reaches the task again after a"
                + " success or a skip, the change is sent again, so make it safe to repeat.",
        check = CommandInputs.class,
        inputs = {
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = "Where the command runs. " + InputHelp.NODES,
                    kind = InputKind.NODES,
                    required = true),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = "What to run. "
                            + InputHelp.COMMAND
                            + " {{each}} is the node that runs the line. Each value arrives as one argument, so write"
                            + " no quotes around it. The engine would replace ${...} and #{...}, so they are refused."
                            + " Write $NAME for a variable of the shell, and -- before a value that may begin with a hyphen."
                            + " Programs are called by name, not by path.",
                    kind = InputKind.TEXT,
                    required = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE),
            @Described.Input(
                    name = "acts",
                    label = "Does it change something?",
                    group = "What",
                    text = "You must choose. no: a read-only command. yes: a change, which needs the approval.",
                    kind = InputKind.CHOICE,
                    choices = {"no", "yes"}),
            @Described.Input(
                    name = "within",
                    label = "Timeout",
                    group = "What",
                    text = "How long the command may take. Meanwhile a node that does not answer is retried. The"
                            + " maximum is PT10M for a read-only command, P7D for a change.",
                    kind = InputKind.DURATION,
                    defaultValue = "PT1M"),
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
                    text =
                            "raise: the error StepFailed, with node, command and output. note: the run records it and continues.",
                    kind = InputKind.CHOICE,
                    choices = {"raise", "note"},
                    defaultValue = "raise"),
            @Described.Input(
                    name = "atOnce",
                    label = "On how many nodes at a time",
                    group = "Pace",
                    text = "all: on all of them together. 1: on one after the other. 2 or more: on so many at a "
                            + "time. any: on one that answers, and on no other.",
                    kind = InputKind.TEXT,
                    pattern = CommandPace.PATTERN,
                    message = CommandPace.MISMATCH,
                    defaultValue = CommandSpec.ALL),
            @Described.Input(
                    name = "before",
                    label = "Check before each node",
                    group = "Pace",
                    text = "Must exit 0 before the command is sent to a node, such as ceph osd ok-to-stop. "
                            + "{{each}} is that node. If not, the command is not sent, and If it ends otherwise "
                            + "applies.",
                    kind = InputKind.TEXT,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE),
            @Described.Input(
                    name = "after",
                    label = "Check after each node",
                    group = "Pace",
                    text = "Must exit 0 before the next node may follow. It is polled until then, within the "
                            + "command's timeout.",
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
                            + "/name/of/field: a field of the JSON document that it prints; a list has several "
                            + "values.",
                    kind = InputKind.TEXT,
                    pattern = AnswerFormat.PATTERN,
                    message = "is neither text, lines, code nor the path to a field such as /a/b",
                    defaultValue = AnswerFormat.TEXT),
            @Described.Input(
                    name = "keepAs",
                    label = "Keep the answer as",
                    group = "Answer",
                    text = "A name for it. Gateways read it as ${name}, and later commands as {{name}}. Several "
                            + "nodes have to give the same answer. It is empty if the command fails.",
                    kind = InputKind.NAME)
        },
        changes = NodeScope.SELECTED_BY_TASK)
@Component
public final class RunCommand implements Step {

    private final DrawnCommand command;

    RunCommand(DrawnCommand command) {
        this.command = command;
    }

    @Override
    public Outcome run(Run run) {
        return command.run(run, SharedSteps.RUN_COMMAND, name -> name);
    }
}
