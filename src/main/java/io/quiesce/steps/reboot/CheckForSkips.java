package io.quiesce.steps.reboot;

import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.decisions.Decision;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import java.util.Map;
import org.springframework.stereotype.Component;

@Described(
        name = "Check for skipped steps",
        keywords = {"outcome", "result"},
        text = "Finds out whether people have skipped a failed step, a check or a wait in this run. Place it before"
                + " the end that tells a series to continue.",
        sets = {
            @Described.Sets(name = "stepsSkipped", text = "true if a person has skipped a failure or a wait"),
            @Described.Sets(
                    name = "nodesReturned",
                    text = "true if the run has undone a drain after the error NodeNotSpared")
        },
        raisesStepFailed = false)
@Component
final class CheckForSkips implements Step {

    private final Decisions decisions;
    private final StepFailures failures;

    CheckForSkips(Decisions decisions, StepFailures failures) {
        this.decisions = decisions;
        this.failures = failures;
    }

    @Override
    public Outcome run(StepContext context) {
        boolean skipped = decisions
                .findLatest(context.runId(), decision -> decision.skipsWork() || decision.is(Decision.PROCEED))
                .isPresent();
        return Outcome.done(Map.of(
                "stepsSkipped",
                skipped,
                "nodesReturned",
                failures.findReturn(context.runId()).isPresent()));
    }
}
