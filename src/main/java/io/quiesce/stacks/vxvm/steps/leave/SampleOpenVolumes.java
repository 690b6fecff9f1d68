package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.GroupWork;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecord;
import io.quiesce.stacks.vxvm.steps.state.MountDrain;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.List;
import org.springframework.stereotype.Component;

/** Mounts do not count as holders here, because the run unmounts them after the drain. */
@Described(
        name = "Count open volumes",
        text =
                "Reads on the node which shared volumes are in use and who holds each. What is only "
                        + "mounted does not count. Neither does what may belong to a service group that stops after this drain.",
        parts = Drains.class,
        doneWhen = "drained")
@Component
record SampleOpenVolumes(NodeRounds rounds, Drains drains) implements Step {

    /** The name under which the transcript stores this drain's samples. */
    static final String DRAIN = "volumes";

    @Override
    public Outcome run(Run run) {
        LeavePlan plan = run.approvedPlan(LeavePreflightResult.class).plan();
        NodeRound round = rounds.round(this, run, plan.target());
        Reading<VolumeUsage> volumeUsage = round.readVolumeUsage();
        if (volumeUsage instanceof Reading.NotRead<VolumeUsage> silent) {
            return round.unanswered(silent);
        }
        VolumeUsage open = volumeUsage.orElseThrow();
        List<DrainRow> holders = HeldVolumes.users(plan.node(), open);
        if (plan.drainsInStages() && !holders.isEmpty()) {
            Reading<Vcs> vcs = round.readServiceGroups();
            if (vcs instanceof Reading.NotRead<Vcs> silent) {
                return round.unanswered(silent);
            }
            GroupWork work = GroupWork.leaving(plan, run.memory().get(LeaveRecord.MEMO));
            holders = MountDrain.ofNode(plan).holders(round, work, vcs.orElseThrow(), open);
        }
        return drains.recordSample(run, DRAIN, "holders", holders);
    }
}
