package io.quiesce.steps.lifecycle;

import io.quiesce.core.database.TransientErrors;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.questions.Approvers;
import java.time.Duration;
import java.util.Optional;
import org.camunda.bpm.engine.ProcessEngineException;
import org.springframework.stereotype.Component;

/** Ends a {@link WaitingRun} that has not begun in time, wherever it waits. No diagram uses this step. */
@Component
record EndMissedRun(TimedStart timed, Plans plans, Approvers approvers) implements Step {

    @Override
    public Outcome run(Run run) {
        Optional<WaitingRun> early = timed.findWaiting(run.id()).filter(waiting -> !waiting.isMissed(run.now()));
        if (early.isPresent()) {
            return Outcome.again(Duration.between(run.now(), early.get().missedAt()));
        }
        try {
            timed.endAsMissed(run.id(), this::why);
            return Outcome.done();
        } catch (ProcessEngineException e) {
            if (TransientErrors.isRace(e)) {
                return Outcome.again(Duration.ofSeconds(1));
            }
            throw e;
        }
    }

    private String why(WaitingRun waiting) {
        String late = StartWindow.tooLate(waiting.missedAt());
        if (!approvers.requester(waiting.lock()).equals(waiting.lock().person())
                && plans.find(waiting.lock().runId())
                        .flatMap(StoredPlan::lastAgreed)
                        .isEmpty()) {
            return late + " No second person approved its plan.";
        }
        if (plans.find(waiting.lock().runId()).map(StoredPlan::approvedBy).isEmpty()) {
            return late
                    + (waiting.hasLock()
                            ? " Its plan had changed, and nobody approved the new one."
                            : " Nobody approved its plan.");
        }
        return (late + " " + waiting.obstacle()).strip();
    }
}
