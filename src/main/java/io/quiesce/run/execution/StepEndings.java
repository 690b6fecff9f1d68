package io.quiesce.run.execution;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.Outcome;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Stores how a step ended: with a final outcome, postponed, or with an internal error. Thread-safe.
 *
 * <p>If a method has postponed the work, it returns the pause after which the work is due again.
 */
@Component
record StepEndings(WorkRows rows, WorkSettings settings, Tokens tokens, Transcript transcript, ChangeEntries changes) {

    private static final Logger log = LoggerFactory.getLogger(StepEndings.class);

    /** Postpones the work, or stores its final outcome, moves the token and lets the nodes remove its job files. */
    Optional<Duration> settle(WorkItem item, Outcome outcome, TranscribingRunner runner) {
        if (outcome instanceof Outcome.Again again) {
            return postpone(item, again.after(), 0);
        }
        if (outcome instanceof Outcome.Failed failed && failed.mayPass() && hasTriesLeft(item)) {
            return backOff(item);
        }
        StoredOutcome kept = outcome instanceof Outcome.Failed failed
                ? StoredOutcome.of(failed.learned(), failed.failure().masked())
                : StoredOutcome.of((Outcome.Done) outcome, null);
        if (rows.end(item.id(), Json.write(kept))) {
            changes.closeOfStep(item.id());
            tokens.move(item.id());
            runner.forgetJobs();
        }
        return Optional.empty();
    }

    Optional<Duration> settleThrown(WorkItem item, Throwable problem) {
        boolean outage = DatabaseTrouble.explain(problem).isPresent();
        if (outage || (TransientErrors.isTransient(problem) && hasTriesLeft(item))) {
            String why = DatabaseTrouble.describe(problem);
            log.warn("step {} of run {} will be retried: {}", item.step(), item.runId(), why);
            // an outage is not the step's fault: it uses up no try, so no person is asked
            return outage ? postpone(item, settings.heartbeat(), item.tries()) : backOff(item);
        }
        markBroken(item, problem);
        return Optional.empty();
    }

    private void markBroken(WorkItem item, Throwable problem) {
        log.error("step {} of run {} is broken", item.step(), item.runId(), problem);
        if (tokens.markStuck(item, WorkState.RUNNING, problem) && !item.movesToken()) {
            // this work has no task in the diagram that could show an incident
            transcript.note(
                    item.runId(),
                    "%s hit an internal error and needs attention (work %s): %s"
                            .formatted(item.step(), item.id(), problem));
        }
    }

    private boolean hasTriesLeft(WorkItem item) {
        return item.tries() < settings.backOff().size();
    }

    private Optional<Duration> backOff(WorkItem item) {
        return postpone(item, settings.backOff().get(item.tries()), item.tries() + 1);
    }

    private Optional<Duration> postpone(WorkItem item, Duration pause, int tries) {
        return rows.postpone(item.id(), pause, tries) ? Optional.of(pause) : Optional.empty();
    }
}
