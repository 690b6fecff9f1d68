package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Target;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.RejoinPreflightResult;
import org.springframework.stereotype.Component;

/** Finds the record to undo: the earlier leave's during a rejoin, otherwise the run's own. */
@Component
final class RestoreLookup {

    private final LeaveRecords records;

    RestoreLookup(LeaveRecords records) {
        this.records = records;
    }

    NodeToRestore find(StepContext context) {
        ClusterLock lock = context.lock();
        Target node = new Target(lock.cluster(), lock.setting("node"));
        String host = Originals.isOriginalOrCopy(lock.runbook(), RejoinPreflightResult.REJOIN)
                ? context.approvedPlan(RejoinPreflightResult.class).plan().host()
                : context.approvedPlan(LeavePreflightResult.class).plan().host();
        return new NodeToRestore(node, host, records.findToUndo(context));
    }
}
