package io.quiesce.steps.drawn;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.CommandInputs;
import org.springframework.stereotype.Component;

/** Runs a check whose inputs are set on the call activity, so that a runbook needs only that one element. */
@Described(
        name = "Run the check",
        internal = true,
        text = "Runs the check that is set on the call activity.",
        check = CommandInputs.ChangeByDefault.class,
        parts = CheckInputs.class,
        inputsOfCall = true)
@Component
record CheckByCommand(DrawnCheck check) implements Step {

    @Override
    public Outcome run(Run run) {
        return check.run(run);
    }
}
