package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.run.step.Described;
import java.time.Clock;
import java.time.Instant;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.springframework.stereotype.Component;

/** Runs after a person has switched the nodes on by hand or has chosen to wait longer. */
@Described(
        name = "Reset boot timeout",
        text = "Resets the boot timeout of the nodes that were powered on. It sends no command.",
        sets = {
            @Described.Sets(name = "waitingSince", text = "now"),
            @Described.Sets(
                    name = "answerLimit",
                    text = "how long the nodes may take, as a duration (quiesce.start.answer-within)")
        },
        raisesStepFailed = false)
@Component
record RearmAnswerLimit(RestartTimeouts timeouts, Clock clock) implements JavaDelegate {

    @Override
    public void execute(DelegateExecution execution) {
        execution.setVariable("waitingSince", Instant.now(clock).toString());
        execution.setVariable("answerLimit", timeouts.answerWithin().toString());
    }
}
