package io.quiesce.steps.command;

import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.InputHelp;
import io.quiesce.execution.api.InputKind;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.StepContext;
import io.quiesce.steps.support.CommandInputs;
import io.quiesce.steps.support.CommandPace;
import io.quiesce.steps.support.SharedSteps;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Takes its command from the call of the phase, so that an editor draws only one box. */
@Described(
        name = "Run the command",
        internal = true,
        text = "Runs one command that changes something. The call of its phase names the command.",
        check = CommandInputs.OfAct.class,
        inputs = {
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = "Where the command runs. " + InputHelp.NODES,
                    kind = InputKind.NODES,
                    required = true,
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "atOnce",
                    label = "On how many nodes at a time",
                    group = "Where",
                    text = "all: on all of them together. 1: on one after the other. 2 or more: on so many at a time.",
                    kind = InputKind.TEXT,
                    variable = true,
                    pattern = CommandPace.PATTERN,
                    message = CommandPace.MISMATCH,
                    defaultValue = CommandPace.ALL,
                    ofCall = true),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = "What to run. "
                            + InputHelp.COMMAND
                            + " A person may have it sent again where it failed, so make it safe to repeat.",
                    kind = InputKind.TEXT,
                    required = true,
                    variable = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE,
                    ofCall = true),
            @Described.Input(
                    name = "within",
                    label = "Timeout",
                    group = "What",
                    text = "How long the command may take. The maximum is P7D.",
                    kind = InputKind.DURATION,
                    variable = true,
                    defaultValue = "PT10M",
                    ofCall = true)
        },
        destructive = true)
@Component
public final class ActByCommand implements Step {

    /** The only inputs passed on. Other inputs would come from process variables, which users can write. */
    public static final Set<String> OF_CALL = Set.of("nodes", "atOnce", "command", "within");

    private final DrawnCommand command;

    ActByCommand(DrawnCommand command) {
        this.command = command;
    }

    @Override
    public Outcome run(StepContext context) {
        Map<String, String> given = new TreeMap<>(context.inputs());
        given.keySet().retainAll(OF_CALL);
        given.put("acts", "yes");
        return command.run(context.with(given), SharedSteps.ACT_BY_COMMAND);
    }
}
