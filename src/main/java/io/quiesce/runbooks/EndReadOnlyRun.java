package io.quiesce.runbooks;

import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.facts.Readiness;
import io.quiesce.run.Engine;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.time.Duration;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.exception.NullValueException;
import org.springframework.stereotype.Component;

/** Ends a read-only run that has its answer, wherever its tokens are. No diagram uses this step. */
@Component
record EndReadOnlyRun(ReadOnlyRuns runs, Engine engine) implements Step {

    @Override
    public Outcome run(Run run) {
        try {
            runs.find(run.id()).filter(readOnly -> readOnly.endedAt() == null).ifPresent(this::end);
        } catch (ProcessEngineException e) {
            // the run has just moved on, or has ended in another way
            if (TransientErrors.isRace(e) || e instanceof NullValueException) {
                return Outcome.again(Duration.ofSeconds(1));
            }
            throw e;
        }
        return Outcome.done();
    }

    private void end(ReadOnlyRun readOnly) {
        RuntimeService runtime = engine.runtime();
        Readiness.Answer answer = readOnly.answer();
        String reason = readOnly.why();
        if (readOnly.kind() == ReadOnlyRun.Kind.PLAN_ONLY && answer != null) {
            runtime.setVariable(readOnly.id(), "outcome", answer.outcome());
            reason = "Plan only: " + answer.label();
        }
        runtime.deleteProcessInstanceIfExists(readOnly.id(), reason, true, false, true, false);
    }
}
