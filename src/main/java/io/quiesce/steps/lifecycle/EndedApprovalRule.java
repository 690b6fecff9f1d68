package io.quiesce.steps.lifecycle;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.decisions.Decision;
import io.quiesce.record.transcript.decisions.DecisionScope;
import io.quiesce.runbooks.questions.DecisionRule;
import org.springframework.stereotype.Component;

/** Refuses <i>Skip</i> after an approval has ended. The diagram would skip a step that the question was not about. */
@Component
final class EndedApprovalRule implements DecisionRule {

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public void check(String runId, String choice, DecisionScope scope) {
        if (choice.equals(Decision.SKIP)
                && scope.objects().stream().anyMatch(object -> object.startsWith(ApprovalInForce.OBJECT_PREFIX))) {
            throw RequestRefused.wrong("Nothing can be skipped here. Retry to continue, or abandon the run.");
        }
    }
}
