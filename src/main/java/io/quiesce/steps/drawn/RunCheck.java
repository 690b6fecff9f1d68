package io.quiesce.steps.drawn;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.CommandInputs;
import org.springframework.stereotype.Component;

@Described(
        name = "Check",
        version = 3,
        keywords = {"pre-flight", "monitoring plugin", "Nagios", "health", "status"},
        text = "Runs a read-only check. Before the approval its result is a finding of the plan, and the step never "
                + "fails. After it, the check is a gate: the phase Check, ask if it fails draws that for you.",
        check = CommandInputs.ChangeByDefault.class,
        parts = CheckInputs.class)
@Component
record RunCheck(DrawnCheck check) implements Step {

    @Override
    public Outcome run(Run run) {
        return check.run(run);
    }
}
