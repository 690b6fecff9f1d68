package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Applies {@link LeaveFailureRule} to the leaves of a reboot, a stop or a shutdown; once the node is out, people may abandon the run. Refuses
 * to skip a reboot that was requested, because the node would rejoin and might then go down as a member.
 */
@Component
record RebootFailureRule(LeaveFailureRule leave, NodeReboots reboots) implements DecisionRule {

    private static final Set<String> OF_LEAVE = Set.of("leaveCluster", "verifyLeave");

    @Override
    public String task() {
        return leave.task();
    }

    @Override
    public boolean isFor(Question question, String runbook) {
        return DecisionRule.super.isFor(question, runbook)
                && Stream.of(LeavePreflightResult.REBOOT, Vxvm.STOP_NODE, Vxvm.STACK.shutdownRunbook())
                        .anyMatch(runbook::startsWith);
    }

    @Override
    public void check(String runId, String choice, DecisionScope scope) {
        if (OF_LEAVE.contains(scope.step()) || choice.equals("retry")) {
            leave.check(runId, choice, scope);
        } else if (scope.step().equals(SharedSteps.REBOOT_HOSTS)
                && choice.equals(Decision.SKIP)
                && isRequested(runId)) {
            throw RequestRefused.wrong("The node was asked to reboot and may still go down, so it must not rejoin yet."
                    + " Try again, or abandon the run and bring the node back once you have checked it.");
        }
    }

    private boolean isRequested(String runId) {
        return reboots.findByRuns(List.of(runId)).stream()
                .anyMatch(reboot -> reboot.state() != NodeReboot.State.PLANNED && !reboot.isOver());
    }
}
