package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.Drains;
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

    private final NodeRounds rounds;
    private final Drains drains;

    SampleOpenVolumes(NodeRounds rounds, Drains drains) {
        this.rounds = rounds;
        this.drains = drains;
    }

    @Override
    public Outcome run(StepContext context) {
        LeavePlan plan = context.approvedPlan(LeavePreflightResult.class).plan();
        NodeRound round = rounds.round(this, context, plan.target());
        Reading<VolumeUsage> volumeUsage = round.readVolumeUsage();
        if (volumeUsage instanceof Reading.NotRead<VolumeUsage> silent) {
            return round.unanswered(silent);
        }
        VolumeUsage open = volumeUsage.orElseThrow();
        return drains.recordSample(context, DRAIN, "holders", HeldVolumes.users(plan.node(), open));
    }
}
