package io.quiesce.steps.lifecycle;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.runbooks.questions.DecisionRule;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Allows only a retry or an abandon after an approval has ended. Any other answer, such as a skip or a wait, would renew the approval while it seems to be about the step. */
@Component
final class EndedApprovalRule implements DecisionRule {

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public void check(String runId, String choice, DecisionScope scope) {
        if (!Set.of(Decision.RETRY, "abandon").contains(choice)
                && scope.objects().stream().anyMatch(object -> object.startsWith(ApprovalInForce.OBJECT_PREFIX))) {
            throw RequestRefused.wrong("The step has not failed. Retry to continue, or abandon the run.");
        }
    }
}
