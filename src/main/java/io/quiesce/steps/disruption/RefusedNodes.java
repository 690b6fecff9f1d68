package io.quiesce.steps.disruption;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.step.Run;
import io.quiesce.steps.support.CommandMemos;
import io.quiesce.steps.support.CommandProgress;
import io.quiesce.steps.support.FailedTry;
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

    private final Memos memos;
    private final Decisions decisions;

    RefusedNodes(Memos memos, Decisions decisions) {
        this.memos = memos;
        this.decisions = decisions;
    }

    /**
     * Records a refusal, but never overwrites one that was answered with a skip. Otherwise a retry at a later step
     * would take the node down without the skipped step.
     */
    void save(Run run, List<String> going) {
        going.stream().filter(node -> !wasSkipped(run, node)).forEach(node -> save(run, KEY + node, going));
    }

    /** Notes that the reason was a power failure. */
    void saveBatteryRefusal(Run run, List<String> going) {
        save(run, FOR_BATTERY, going);
    }

    private void save(Run run, String key, List<String> going) {
        Instant now = run.now().truncatedTo(ChronoUnit.MILLIS);
        CommandMemos.saveFailedTry(run, key, Optional.of(new FailedTry(now, going, CommandProgress.from(now))));
    }

    /** Whether the answer to a refusal of the node was to skip it. */
    boolean wasSkipped(Run run, String node) {
        return CommandMemos.failedTry(run.memory(), KEY + node)
                .filter(refusal -> isAnswered(run, refusal, Decision.SKIP))
                .isPresent();
    }

    /** Whether a person has retried a step that was refused because of the power failure that began at this time. */
    boolean isBatteryOverruled(Run run, Instant failure) {
        return CommandMemos.failedTry(run.memory(), FOR_BATTERY)
                .filter(refusal -> !refusal.at().isBefore(failure) && isAnswered(run, refusal, Decision.RETRY))
                .isPresent();
    }

    /** Whether a step was refused for a power failure, and nobody has answered that yet. */
    public boolean asksAboutBattery(String runId) {
        return CommandMemos.failedTry(memos.forRun(runId), FOR_BATTERY)
                .filter(refusal -> answerTo(runId, refusal).isEmpty())
                .isPresent();
    }

    private boolean isAnswered(Run run, FailedTry refusal, String choice) {
        return answerTo(run.id(), refusal)
                .filter(decision -> decision.is(choice))
                .isPresent();
    }

    private Optional<Decision> answerTo(String runId, FailedTry refusal) {
        return decisions.findByRun(runId).stream().filter(refusal::isAnsweredBy).findFirst();
    }
}
