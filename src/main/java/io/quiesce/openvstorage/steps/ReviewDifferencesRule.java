package io.quiesce.openvstorage.steps;

import io.quiesce.runbooks.DecisionRule;
import io.quiesce.steps.RecordPerRun;
import java.time.Clock;
import java.time.Instant;
import org.springframework.stereotype.Component;

/** On "retry", resets the repair attempts and the waiting time, so that the services are checked afresh. */
@Component
final class ReviewDifferencesRule implements DecisionRule {

    private final RecordPerRun<HealthRecord> healthRecords;
    private final Clock clock;

    ReviewDifferencesRule(RecordPerRun<HealthRecord> healthRecords, Clock clock) {
        this.healthRecords = healthRecords;
        this.clock = clock;
    }

    @Override
    public String task() {
        return "Task_ReviewDifferences";
    }

    @Override
    public void answered(String rootId, String choice, String person) {
        if (choice.equals("retry")) {
            healthRecords.change(rootId, record -> record.afresh(Instant.now(clock)));
        }
    }
}
