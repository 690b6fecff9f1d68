package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.stacks.vxvm.steps.rejoin.SampleRecovery;
import io.quiesce.stacks.vxvm.steps.state.LeaveProgress;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Refuses "abandon" once the node may be leaving, because no decision can stop a leave. People may still abandon the
 * run if the failed step is {@link SampleRecovery}. Also refuses to skip <i>Leave cluster</i> before the request was
 * sent, because the node has not left. Refuses a retry that cannot succeed, because the node has joined again.
 */
@Component
public final class LeaveFailureRule implements DecisionRule {

    private static final Set<String> NEED_NODE_OUT =
            Set.of("leaveCluster", "closeGabPorts", SharedSteps.PATCH_HOSTS, SharedSteps.REBOOT_HOSTS);

    private final LeaveRecords records;

    public LeaveFailureRule(LeaveRecords records) {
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
    public void check(String runId, String choice, DecisionScope scope) {
        Optional<LeaveRecord> leaving = records.findLeaving(runId);
        boolean watchFailed = scope.step().equals(Step.beanOf(SampleRecovery.class));
        if (choice.equals("abandon") && leaving.isPresent() && !watchFailed) {
            throw RequestRefused.wrong(
                    leaving.get().node() + " may be leaving, or has left: the run can no longer be abandoned."
                            + " Retry, or skip the verification.");
        }
        Optional<LeaveRecord> back = records.findByRun(runId).stream()
                .filter(record -> record.leave() == LeaveProgress.BACK)
                .findFirst();
        if (choice.equals("retry") && NEED_NODE_OUT.contains(scope.step()) && back.isPresent()) {
            throw RequestRefused.wrong(
                    back.get().node() + " has joined the cluster again, and a run takes a node out only once."
                            + " Put the node back into service, and start a new run.");
        }
        boolean leaveFailed = scope.step().equals(Step.beanOf(LeaveCluster.class));
        if (choice.equals("skip") && leaveFailed && leaving.isEmpty()) {
            throw RequestRefused.wrong("The node is not leaving, so there is nothing to skip.");
        }
    }
}
