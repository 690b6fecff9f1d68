package io.quiesce.vxvm.steps;

import io.quiesce.runbooks.DecisionRefused;
import io.quiesce.runbooks.DecisionRule;
import io.quiesce.work.Step;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Refuses "abandon" once the node may be leaving, because no decision can stop a leave. People may still abandon the
 * run if the failed step is {@link SampleRecovery}. Also refuses to skip <i>Leave cluster</i> before the request was
 * sent, because the node has not left.
 */
@Component
final class LeaveFailureRule implements DecisionRule {

    /** A retry of these steps cancels the consent of two people to go on with volumes in use. */
    private static final Set<String> CLOSING = Set.of(
            Step.nameOf(SampleOpenVolumes.class),
            Step.nameOf(UnmountFileSystems.class),
            Step.nameOf(ProveVolumesClosed.class));

    private final LeaveRecords records;

    LeaveFailureRule(LeaveRecords records) {
        this.records = records;
    }

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public String runbooks() {
        return "vxvm-clean-leave";
    }

    @Override
    public void answered(String rootId, String choice, String person) {
        LeaveRecord record = records.of(rootId);
        if (choice.equals("retry") && CLOSING.contains(record.failed())) {
            // a retry may find new users of the volumes, so the earlier consent no longer applies
            records.change(rootId, LeaveRecord::withoutForce);
        }
        boolean watchFailed = record.failed().equals(Step.nameOf(SampleRecovery.class));
        if (choice.equals("abandon") && record.isPastReturn() && !watchFailed) {
            throw new DecisionRefused(record.node() + " may be leaving, or has left: that cannot be abandoned any more."
                    + " Try again, or skip what could not be proved.");
        }
        boolean leaveFailed = record.failed().equals(Step.nameOf(LeaveCluster.class));
        if (choice.equals("skip") && leaveFailed && !record.isPastReturn()) {
            throw new DecisionRefused(
                    record.node() + " has not been asked to leave, so there is nothing to skip: try again or abandon.");
        }
    }
}
