package io.quiesce.vxvm.steps.rejoin;

import io.quiesce.command.Target;
import io.quiesce.execution.api.Assignment;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.steps.state.LeaveRecord;
import io.quiesce.vxvm.steps.state.LeaveRecords;
import io.quiesce.vxvm.steps.state.RejoinPlan;
import io.quiesce.vxvm.steps.state.SurveyedLeave;
import io.quiesce.vxvm.steps.state.SurveyedRejoin;
import org.springframework.stereotype.Component;

/** Finds the record to undo: the run's own after an abandoned leave, or the earlier leave's during a rejoin. */
@Component
final class TakenFromNode {

    private final Leases leases;
    private final LeaveRecords records;
    private final ApprovedPlan plans;

    TakenFromNode(Leases leases, LeaveRecords records, ApprovedPlan plans) {
        this.leases = leases;
        this.records = records;
        this.plans = plans;
    }

    NodeToRestore of(Assignment assignment) {
        Lease lease = leases.ofRun(assignment.runId());
        Target node = new Target(lease.cluster(), lease.setting("node"));
        if (!Originals.isOf(lease.runbook(), SurveyedRejoin.REJOIN)) {
            LeavePlan own = plans.of(assignment.runId(), SurveyedLeave.class).plan();
            return new NodeToRestore(node, own.host(), records.of(assignment.runId()));
        }
        RejoinPlan plan = plans.of(assignment.runId(), SurveyedRejoin.class).plan();
        return new NodeToRestore(
                node, plan.host(), plan.leaveRun().isEmpty() ? LeaveRecord.EMPTY : records.of(plan.leaveRun()));
    }
}
