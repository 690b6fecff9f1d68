package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.steps.support.RecordPerRun;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** Resets the repair attempts and the waiting time of a health check when a person makes one of these choices. */
final class ResetHealthCheckRule implements DecisionRule {

    private final String task;
    private final Set<String> choices;
    private final RecordPerRun<HealthRecord> healthRecords;
    private final Clock clock;

    ResetHealthCheckRule(String task, Set<String> choices, RecordPerRun<HealthRecord> healthRecords, Clock clock) {
        this.task = task;
        this.choices = choices;
        this.healthRecords = healthRecords;
        this.clock = clock;
    }

    @Override
    public String task() {
        return task;
    }

    @Override
    public Optional<String> whyNot(String runId, String choice) {
        return choice.equals(RestartVolumes.CHOICE)
                        && healthRecords.find(runId).problems().stream().noneMatch(Problem::listsStuckVolumes)
                ? Optional.of("The check has found no stopped volume.")
                : Optional.empty();
    }

    @Override
    public void answered(String runId, String choice, String person) {
        if (choices.contains(choice)) {
            healthRecords.update(runId, record -> record.resetAt(Instant.now(clock)));
        }
    }
}
