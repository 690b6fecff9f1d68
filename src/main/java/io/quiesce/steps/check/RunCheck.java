package io.quiesce.steps.check;

import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.InputHelp;
import io.quiesce.execution.api.InputKind;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.StepContext;
import io.quiesce.steps.support.CommandInputs;
import org.springframework.stereotype.Component;

@Described(
        name = "Check",
        keywords = {"pre-flight", "monitoring plugin", "Nagios", "health", "status"},
        text = "Runs a read-only check. Before the approval its result is a finding of the plan, and the step never "
                + "fails. After it, the check is a gate: the phase Check, ask if it fails draws that for you.",
        check = CommandInputs.OfAct.class,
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
                    text = CheckInputs.ASK,
                    kind = InputKind.CHOICE,
                    choices = {"every", "first"},
                    defaultValue = "every"),
            @Described.Input(
                    name = "command",
                    label = "Command",
                    group = "What",
                    text = CheckInputs.COMMAND,
                    kind = InputKind.TEXT,
                    required = true,
                    pattern = CommandInputs.COMMAND,
                    message = CommandInputs.ONE_LINE),
            @Described.Input(
                    name = "within",
                    label = "Timeout",
                    group = "What",
                    text = CheckInputs.WITHIN,
                    kind = InputKind.DURATION,
                    defaultValue = "PT1M"),
            @Described.Input(
                    name = "unknown",
                    label = "An unknown result",
                    group = "Outcome",
                    text = CheckInputs.UNKNOWN,
                    kind = InputKind.CHOICE,
                    choices = {"blocks", "warns"},
                    defaultValue = "blocks"),
            @Described.Input(
                    name = "worst",
                    label = "Counts at worst as",
                    group = "Outcome",
                    text = CheckInputs.WORST,
                    kind = InputKind.CHOICE,
                    choices = {"critical", "warning", "note"},
                    defaultValue = "critical")
        })
@Component
final class RunCheck implements Step {

    private final DrawnCheck check;

    RunCheck(DrawnCheck check) {
        this.check = check;
    }

    @Override
    public Outcome run(StepContext context) {
        return check.run(context);
    }
}
