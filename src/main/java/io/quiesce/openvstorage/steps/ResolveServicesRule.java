package io.quiesce.openvstorage.steps;

import io.quiesce.runbooks.DecisionRule;
import io.quiesce.steps.RecordPerRun;
import java.time.Clock;
import java.time.Instant;
import org.springframework.stereotype.Component;

/** Resets the repair attempts and the waiting time when a person retries after a fix, or has volumes restarted. */
@Component
final class ResolveServicesRule implements DecisionRule {

    private final RecordPerRun<HealthRecord> healthRecords;
    private final Clock clock;

    ResolveServicesRule(RecordPerRun<HealthRecord> healthRecords, Clock clock) {
        this.healthRecords = healthRecords;
        this.clock = clock;
    }

    @Override
    public String task() {
        return "Task_ResolveServices";
    }

    @Override
    public void answered(String rootId, String choice, String person) {
        if (choice.equals("retry") || choice.equals(RestartVolumes.CHOICE)) {
            healthRecords.change(rootId, record -> record.afresh(Instant.now(clock)));
        }
    }
}
