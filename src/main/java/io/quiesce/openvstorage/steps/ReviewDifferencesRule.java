package io.quiesce.openvstorage.steps;

import io.quiesce.runbooks.DecisionRule;
import java.time.Clock;
import java.time.Instant;
import org.springframework.stereotype.Component;

/** On "retry", resets the repair attempts and the waiting time, so that the services are checked afresh. */
@Component
final class ReviewDifferencesRule implements DecisionRule {

    private final Checks checks;
    private final Clock clock;

    ReviewDifferencesRule(Checks checks, Clock clock) {
        this.checks = checks;
        this.clock = clock;
    }

    @Override
    public String task() {
        return "Task_ReviewDifferences";
    }

    @Override
    public void answered(String rootId, String choice, String person) {
        if (choice.equals("retry")) {
            checks.change(rootId, record -> record.afresh(Instant.now(clock)));
        }
    }
}
