package io.quiesce.stacks.vxvm.steps.rejoin;

import io.quiesce.core.command.Target;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.SurveyedLeave;
import io.quiesce.stacks.vxvm.steps.state.SurveyedRejoin;
import org.springframework.stereotype.Component;

/** Finds the record to undo: the earlier leave's during a rejoin, otherwise the run's own. */
@Component
final class TakenFromNode {

    private final LeaveRecords records;

    TakenFromNode(LeaveRecords records) {
        this.records = records;
    }

    NodeToRestore of(StepContext context) {
        Lease lease = context.lease();
        Target node = new Target(lease.cluster(), lease.setting("node"));
        String host = Originals.isOf(lease.runbook(), SurveyedRejoin.REJOIN)
                ? context.approvedPlan(SurveyedRejoin.class).plan().host()
                : context.approvedPlan(SurveyedLeave.class).plan().host();
        return new NodeToRestore(node, host, records.toUndo(context));
    }
}
