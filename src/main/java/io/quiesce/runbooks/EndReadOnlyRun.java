package io.quiesce.runbooks;

import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.facts.Readiness;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import java.time.Duration;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.exception.NullValueException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Ends a read-only run that has its answer, wherever its tokens are. No diagram uses this step. */
@Component
final class EndReadOnlyRun implements Step {

    private final ReadOnlyRuns runs;
    private final ObjectProvider<RuntimeService> runtime;

    EndReadOnlyRun(ReadOnlyRuns runs, ObjectProvider<RuntimeService> runtime) {
        this.runs = runs;
        this.runtime = runtime;
    }

    @Override
    public Outcome run(StepContext context) {
        try {
            runs.find(context.runId()).filter(run -> run.endedAt() == null).ifPresent(this::end);
        } catch (ProcessEngineException e) {
            // the run has just moved on, or has ended in another way
            if (TransientErrors.isRace(e) || e instanceof NullValueException) {
                return Outcome.again(Duration.ofSeconds(1));
            }
            throw e;
        }
        return Outcome.done();
    }

    private void end(ReadOnlyRun run) {
        RuntimeService engine = runtime.getObject();
        Readiness.Answer answer = run.answer();
        String reason = run.why();
        if (run.kind() == ReadOnlyRun.Kind.PLAN_ONLY && answer != null) {
            engine.setVariable(run.id(), "outcome", answer.outcome());
            reason = "Plan only: " + answer.label();
        }
        engine.deleteProcessInstanceIfExists(run.id(), reason, true, false, true, false);
    }
}
