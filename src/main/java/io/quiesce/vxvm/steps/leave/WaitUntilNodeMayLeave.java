package io.quiesce.vxvm.steps.leave;

import static io.quiesce.vxvm.steps.state.VxvmFailureReason.LEAVE_BLOCKED;

import io.quiesce.command.Reading;
import io.quiesce.execution.api.Assignment;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.InputKind;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.vxvm.cluster.Membership;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.plan.LeaveProof;
import io.quiesce.vxvm.steps.state.LeaveSteps;
import io.quiesce.vxvm.steps.state.NodeRound;
import io.quiesce.vxvm.steps.state.SurveyedLeave;
import io.quiesce.vxvm.steps.state.VxvmStepSentences;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

/** Waits for a quiet cluster and closed volumes, and stores the {@link LeaveObstacles} of each probe as a sample. */
@Described(
        name = "Wait until node may leave",
        text = "Polls the node and the members that stay until nothing blocks the leave. Nothing has"
                + " been asked of the node yet.",
        inputs =
                @Described.Input(
                        name = "drainLimit",
                        label = "Limit",
                        text = "For how long to wait before a person is asked. ${drainLimit}: as the run was "
                                + "started.",
                        kind = InputKind.DURATION,
                        required = true,
                        defaultValue = "${drainLimit}"))
@Component
final class WaitUntilNodeMayLeave implements Step {

    private final ApprovedPlan plans;
    private final LeaveProbe look;
    private final LeaveSteps steps;

    WaitUntilNodeMayLeave(ApprovedPlan plans, LeaveProbe look, LeaveSteps steps) {
        this.plans = plans;
        this.look = look;
        this.steps = steps;
    }

    @Override
    public Outcome run(Assignment assignment) {
        LeavePlan plan = plans.of(assignment.runId(), SurveyedLeave.class).plan();
        NodeRound round = steps.round(this, assignment, plan.target());
        Reading<Membership> membership = round.readMembership();
        if (LeaveProof.isOut(membership).orElse(false)) {
            return Outcome.done();
        }
        List<String> obstacles = LeaveObstacles.of(plan, look.before(round, plan, membership));
        if (obstacles.isEmpty()) {
            return Outcome.done();
        }
        steps.recordWait(assignment, plan, obstacles);
        return round.againWithin(
                Duration.parse(assignment.input("drainLimit")), LEAVE_BLOCKED, VxvmStepSentences.notAsked(obstacles));
    }
}
