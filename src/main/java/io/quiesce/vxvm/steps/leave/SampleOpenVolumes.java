package io.quiesce.vxvm.steps.leave;

import io.quiesce.command.Reading;
import io.quiesce.execution.api.Described;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.StepContext;
import io.quiesce.steps.drain.Drains;
import io.quiesce.vxvm.plan.LeavePlan;
import io.quiesce.vxvm.steps.state.HeldVolumes;
import io.quiesce.vxvm.steps.state.LeaveSteps;
import io.quiesce.vxvm.steps.state.NodeRound;
import io.quiesce.vxvm.steps.state.SurveyedLeave;
import io.quiesce.vxvm.volumes.Openness;
import org.springframework.stereotype.Component;

/** Mounts do not count as holders here, because the run unmounts them after the drain. */
@Described(
        name = "Count open volumes",
        text = "Reads on the node which shared volumes are in use and who holds each. What is only "
                + "mounted does not count.",
        parts = Drains.class,
        doneWhen = "drained")
@Component
final class SampleOpenVolumes implements Step {

    /** The name under which the transcript stores this drain's samples. */
    static final String DRAIN = "volumes";

    private final LeaveSteps steps;
    private final Drains drains;

    SampleOpenVolumes(LeaveSteps steps, Drains drains) {
        this.steps = steps;
        this.drains = drains;
    }

    @Override
    public Outcome run(StepContext context) {
        LeavePlan plan = context.approvedPlan(SurveyedLeave.class).plan();
        NodeRound round = steps.round(this, context, plan.target());
        Reading<Openness> openness = round.readOpenness();
        if (openness instanceof Reading.NotRead<Openness> silent) {
            return round.unanswered(silent);
        }
        Openness open = openness.orElseThrow();
        return drains.sampled(context, DRAIN, "holders", HeldVolumes.users(plan.node(), open));
    }
}
