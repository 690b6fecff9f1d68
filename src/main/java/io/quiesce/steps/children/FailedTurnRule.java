package io.quiesce.steps.children;

import io.quiesce.run.series.SeriesControl;
import io.quiesce.runbooks.questions.DecisionRule;
import org.springframework.stereotype.Component;

/**
 * Retries or skips the failed turn of a series, in the transaction of the person's answer. Repeating the step alone
 * never starts a second child run for a turn.
 */
@Component
record FailedTurnRule(SeriesControl control) implements DecisionRule {

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public void answered(String runId, String choice, String person) {
        if (choice.equals("retry")) {
            control.retryFailed(runId);
        } else if (choice.equals("skip")) {
            control.skipFailed(runId, person);
        }
    }
}
