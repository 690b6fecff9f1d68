package io.quiesce.openvstorage.steps;

import io.quiesce.runbooks.DecisionRule;
import org.springframework.stereotype.Component;

/** When a person skips a failure, records exactly the failed objects as left out. */
@Component
final class ResolveFailureRule implements DecisionRule {

    private final ShutdownRecords records;

    ResolveFailureRule(ShutdownRecords records) {
        this.records = records;
    }

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public String runbooks() {
        return "open-vstorage-";
    }

    @Override
    public void answered(String rootId, String choice, String person) {
        if (choice.equals("skip")) {
            records.change(rootId, ShutdownRecord::withoutFailed);
        }
    }
}
