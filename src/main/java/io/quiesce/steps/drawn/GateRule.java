package io.quiesce.steps.drawn;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.runbooks.questions.DecisionRule;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Requires two people to continue past a failed check, whichever choices the diagram offers. */
@Component
final class GateRule implements DecisionRule {

    private static final Set<String> HARMLESS = Set.of(Decision.RETRY, "wait", "abandon");

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public void decidedAlone(String runId, String choice, DecisionScope scope) {
        if (SharedSteps.isCheck(scope.step()) && !HARMLESS.contains(choice)) {
            throw RequestRefused.wrong(
                    "Skipping a failed check needs two people, and this runbook does not ask a second one for '%s'. Retry or abandon."
                            .formatted(choice));
        }
    }
}
