package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Target;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.RejoinPreflightResult;

/** Finds the record to undo: the earlier leave's during a rejoin, otherwise the run's own. */
final class RestoreLookup {

    private RestoreLookup() {}

    static NodeToRestore find(Run run) {
        ClusterLock lock = run.lock();
        Target node = new Target(lock.cluster(), lock.setting("node"));
        String host = Originals.isOriginalOrCopy(lock.runbook(), RejoinPreflightResult.REJOIN)
                ? run.approvedPlan(RejoinPreflightResult.class).plan().host()
                : run.approvedPlan(LeavePreflightResult.class).plan().host();
        return new NodeToRestore(node, host, LeaveRecords.findToUndo(run));
    }
}
