package io.quiesce.steps.check;

import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.InputHelp;
import io.quiesce.execution.api.InputKind;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.StepContext;
import io.quiesce.steps.support.CommandInputs;
import org.springframework.stereotype.Component;

/** Takes its inputs from the call of the phase, so that an editor draws only one box. */
@Described(
        name = "Run the check",
        internal = true,
        text = "Runs the check that the call of its phase names.",
        check = CommandInputs.OfAct.class,
        inputs = {
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = InputHelp.NODES,
                    kind = InputKind.NODES,
                    required = true,
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "ask",
                    label = "Which of them are asked?",
                    group = "Where",
                    text = CheckInputs.ASK,
                    kind = InputKind.CHOICE,
                    choices = {"every", "first"},
                    defaultValue = "every",
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = CheckInputs.COMMAND,
                    kind = InputKind.TEXT,
                    required = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE,
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "within",
                    label = "Timeout",
                    group = "What",
                    text = CheckInputs.WITHIN,
                    kind = InputKind.DURATION,
                    defaultValue = "PT1M",
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "unknown",
                    label = "An unknown result",
                    group = "Outcome",
                    text = CheckInputs.UNKNOWN,
                    kind = InputKind.CHOICE,
                    choices = {"blocks", "warns"},
                    defaultValue = "blocks",
                    variable = true,
                    ofCall = true),
            @Described.Input(
                    name = "worst",
                    label = "Counts at worst as",
                    group = "Outcome",
                    text = CheckInputs.WORST,
                    kind = InputKind.CHOICE,
                    choices = {"critical", "warning", "note"},
                    defaultValue = "critical",
                    variable = true,
                    ofCall = true)
        })
@Component
final class CheckByCommand implements Step {

    private final DrawnCheck check;

    CheckByCommand(DrawnCheck check) {
        this.check = check;
    }

    @Override
    public Outcome run(StepContext context) {
        return check.run(context);
    }
}
