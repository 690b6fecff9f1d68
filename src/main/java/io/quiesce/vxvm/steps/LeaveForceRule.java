package io.quiesce.vxvm.steps;

import io.quiesce.runbooks.DecisionRule;
import org.springframework.stereotype.Component;

/** Stores in the {@link LeaveRecord} who confirmed that the node leaves although volumes are in use. */
@Component
final class LeaveForceRule implements DecisionRule {

    private final LeaveRecords records;

    LeaveForceRule(LeaveRecords records) {
        this.records = records;
    }

    @Override
    public String task() {
        return "Task_ConfirmForce";
    }

    @Override
    public String runbooks() {
        return "vxvm-clean-leave";
    }

    @Override
    public void answered(String rootId, String choice, String person) {
        if (choice.equals("confirm")) {
            records.change(rootId, record -> record.withForce(person));
        }
    }
}
