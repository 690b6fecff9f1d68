package io.quiesce.steps.disruption;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.FailedTry;
import io.quiesce.steps.support.RunValues;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Records which nodes a run was not allowed to take down, so that a person's answer to that refusal applies for the
 * rest of the run. Thread-safe.
 */
@Component
public final class RefusedNodes {

    private static final String KEY = "may-stop/";
    private static final String FOR_BATTERY = "on-battery";

    private final RunValues values;
    private final Decisions decisions;

    RefusedNodes(RunValues values, Decisions decisions) {
        this.values = values;
        this.decisions = decisions;
    }

    /**
     * Records a refusal, but never overwrites one that was answered with a skip. Otherwise a retry at a later step
     * would take the node down without the skipped step.
     */
    void save(StepContext context, List<String> going) {
        going.stream()
                .filter(node -> !wasSkipped(context.runId(), node))
                .forEach(node -> save(context, KEY + node, going));
    }

    /** Notes that the reason was a power failure. */
    void saveBatteryRefusal(StepContext context, List<String> going) {
        save(context, FOR_BATTERY, going);
    }

    private void save(StepContext context, String key, List<String> going) {
        Instant now = context.now().truncatedTo(ChronoUnit.MILLIS);
        values.saveFailedTry(context.runId(), key, Optional.of(new FailedTry(now, going, CommandProgress.from(now))));
    }

    /** Whether the answer to a refusal of the node was to skip it. */
    boolean wasSkipped(String runId, String node) {
        return values.failedTry(runId, KEY + node)
                .filter(refusal -> isAnswered(runId, refusal, Decision.SKIP))
                .isPresent();
    }

    /** Whether a person has retried a step that was refused because of the power failure that began at this time. */
    boolean isBatteryOverruled(String runId, Instant failure) {
        return values.failedTry(runId, FOR_BATTERY)
                .filter(refusal -> !refusal.at().isBefore(failure) && isAnswered(runId, refusal, Decision.RETRY))
                .isPresent();
    }

    /** Whether a step was refused for a power failure, and nobody has answered that yet. */
    public boolean asksAboutBattery(String runId) {
        return values.failedTry(runId, FOR_BATTERY)
                .filter(refusal -> answerTo(runId, refusal).isEmpty())
                .isPresent();
    }

    private boolean isAnswered(String runId, FailedTry refusal, String choice) {
        return answerTo(runId, refusal).filter(decision -> decision.is(choice)).isPresent();
    }

    private Optional<Decision> answerTo(String runId, FailedTry refusal) {
        return decisions.findByRun(runId).stream().filter(refusal::isAnsweredBy).findFirst();
    }
}
