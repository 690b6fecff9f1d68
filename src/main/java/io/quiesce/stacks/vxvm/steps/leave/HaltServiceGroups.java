package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.GroupRound;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import java.util.List;
import org.springframework.stereotype.Component;

/** Carries out the part of the plan for service groups that comes before the drain. */
@Described(
        name = "Stop service groups",
        keywords = {"VCS"},
        version = 3,
        text = "Switches or stops the service groups of the approved plan, parents before children, except those that"
                + " only mount file systems. A group has moved once it is online on another system.",
        parts = GroupRound.class,
        pausesWith = "groupMoving",
        destructive = true,
        plan = true)
@Component
final class HaltServiceGroups implements Step {

    private final LeaveRecords records;
    private final NodeRounds rounds;

    HaltServiceGroups(LeaveRecords records, NodeRounds rounds) {
        this.records = records;
        this.rounds = rounds;
    }

    @Override
    public Outcome run(StepContext context) {
        LeavePlan plan = context.approvedPlan(LeavePreflightResult.class).plan();
        NodeRound round = rounds.round(this, context, plan.target()).skippedBy(VxvmStepSentences.IF_HALT_IS_SKIPPED);
        records.change(context.runId(), record -> record.withNode(plan.node()));
        List<GroupRequest> requests = GroupRequest.leaving(plan.moves(), plan.host(), false);
        return GroupRound.advance(
                        round, requests, records.findByRun(context.runId()).groups())
                .orElseGet(() -> GroupRound.done(round));
    }
}
