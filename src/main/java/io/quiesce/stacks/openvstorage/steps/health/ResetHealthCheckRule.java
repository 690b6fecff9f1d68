package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.run.lock.Memos;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Resets the repair attempts and the waiting time of a health check when a person makes one of these choices. */
final class ResetHealthCheckRule implements DecisionRule {

    private final String task;
    private final Set<String> choices;
    private final Memos memos;
    private final Clock clock;

    ResetHealthCheckRule(String task, Set<String> choices, Memos memos, Clock clock) {
        this.task = task;
        this.choices = choices;
        this.memos = memos;
        this.clock = clock;
    }

    @Override
    public String task() {
        return task;
    }

    @Override
    public Optional<String> whyNot(String runId, String choice) {
        return choice.equals(RestartVolumes.CHOICE)
                        && memos.forRun(runId).get(HealthRecord.MEMO).problems().stream()
                                .noneMatch(Problem::listsStuckVolumes)
                ? Optional.of("The check has found no stopped volume.")
                : Optional.empty();
    }

    @Override
    public void answered(String runId, String choice, String person) {
        if (choices.contains(choice)) {
            memos.forRun(runId).change(HealthRecord.MEMO, record -> record.resetAt(Instant.now(clock)));
        }
    }
}
