package io.quiesce.steps.machines;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.runbooks.questions.DecisionRule;
import org.springframework.stereotype.Component;

/**
 * Refuses <i>Skip</i> as the answer to an unexpected reboot. The diagram would skip the interrupted step, which the
 * question was not about.
 */
@Component
final class RebootRule implements DecisionRule {

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public void check(String runId, String choice, DecisionScope scope) {
        if (choice.equals(Decision.SKIP)
                && scope.objects().stream().anyMatch(object -> object.startsWith(RebootDetector.OBJECT_PREFIX))) {
            throw RequestRefused.wrong(
                    "A reboot cannot be skipped. Retry to continue with the approved plan, or abandon the run.");
        }
    }
}
