package io.quiesce.vxvm.steps.leave;

import static io.quiesce.vxvm.steps.state.VxvmFailureReason.VOLUMES_OPEN;

import io.quiesce.command.Reading;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.StepContext;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.steps.state.AgreedUse;
import io.quiesce.vxvm.steps.state.HeldVolumes;
import io.quiesce.vxvm.steps.state.LeaveSteps;
import io.quiesce.vxvm.steps.state.NodeRound;
import io.quiesce.vxvm.steps.state.SurveyedLeave;
import io.quiesce.vxvm.steps.state.VxvmStepSentences;
import io.quiesce.vxvm.volumes.Openness;
import java.time.Duration;
import java.util.List;
import org.springframework.stereotype.Component;

/** An open volume fails the step, unless two people agreed to cut off its holders. */
@Described(
        name = "Verify volumes are closed",
        text = "Reads every volume of every shared disk group on the node. What cannot be read is not closed.",
        needs = "unmountFileSystems")
@Component
final class ProveVolumesClosed implements Step {

    /** An unmount that has just returned may still hold its volume for a moment. */
    private static final Duration LINGERING = Duration.ofSeconds(5);

    private final LeaveSteps steps;

    ProveVolumesClosed(LeaveSteps steps) {

        this.steps = steps;
    }

    @Override
    public Outcome run(StepContext context) {
        LeavePlan plan = context.approvedPlan(SurveyedLeave.class).plan();
        NodeRound round = steps.round(this, context, plan.target());
        Reading<Openness> look = round.readOpenness();
        if (look instanceof Reading.NotRead<Openness> silent) {
            return round.unanswered(silent);
        }
        Openness openness = look.orElseThrow();
        if (openness.allClosed()) {
            round.note(VxvmStepSentences.allClosed(plan.node(), openness));
            return Outcome.done();
        }
        return requireConsent(round, plan.node(), HeldVolumes.all(plan.node(), openness));
    }

    private Outcome requireConsent(NodeRound round, String node, List<DrainRow> open) {
        AgreedUse agreed = round.agreedUse();
        List<DrainRow> unagreed = agreed.uncovered(open);
        if (agreed.isForced() && unagreed.isEmpty()) {
            round.note(VxvmStepSentences.leavesAnyway(node, agreed.confirmedBy().orElseThrow(), open));
            return Outcome.done();
        }
        return round.againWithin(
                LINGERING, VOLUMES_OPEN, "Shared volumes are still open: %s.".formatted(HeldVolumes.summary(unagreed)));
    }
}
