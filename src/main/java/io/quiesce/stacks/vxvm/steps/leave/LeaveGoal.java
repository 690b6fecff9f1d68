package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.steps.finalcheck.StackGoal;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** A leave is done only if the node has said that it is out, or the remaining members have proved that. */
@Component
record LeaveGoal(LeaveRecords records, SentSteps steps) implements StackGoal {

    @Override
    public Optional<String> findUnmet(ClusterLock lock) {
        if (!Originals.isOriginalOrCopy(lock.runbook(), "vxvm-clean-leave")) {
            return Optional.empty();
        }
        LeaveRecord record = records.find(lock.runId(), lock.setting("node"));
        if (!record.isPastReturn()) {
            return Optional.of(lock.setting("node") + " has not left the cluster");
        }
        boolean isOut = record.leave() == LeaveProgress.OUT
                || steps.findEnded(lock.runId()).stream()
                        .anyMatch(step -> step.bean().equals(Step.beanOf(VerifyLeave.class)) && !step.hasFailed());
        return isOut
                ? Optional.empty()
                : Optional.of(lock.setting("node") + " was asked to leave, but was not seen out of the cluster");
    }
}
