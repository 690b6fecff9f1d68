package io.quiesce.steps.drain;

import io.quiesce.run.step.Described;
import java.time.Clock;
import java.time.Instant;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.springframework.stereotype.Component;

@Described(
        name = "Reset wait timeout",
        internal = true,
        text = "Restarts the watch for progress after a person chose to wait. It asks no node.",
        sets = {
            @Described.Sets(name = "drainRebasedAt", text = "now"),
            @Described.Sets(name = "drainStuck", text = "false")
        },
        raisesStepFailed = false)
@Component
record RearmDrain(Clock clock) implements JavaDelegate {

    @Override
    public void execute(DelegateExecution execution) {
        execution.setVariable("drainRebasedAt", Instant.now(clock).toString());
        execution.setVariable("drainStuck", false);
    }
}
