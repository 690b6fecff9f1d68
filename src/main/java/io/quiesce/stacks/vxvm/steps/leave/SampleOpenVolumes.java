package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.Leave;
import io.quiesce.stacks.vxvm.steps.state.Leaves;
import io.quiesce.stacks.vxvm.steps.state.MountDrain;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        List<Leave> leaves = rounds.leaves(this, run);
        List<DrainRow> holders = new ArrayList<>();
        return Leave.withVolumeUsage(run, leaves, (leave, open) -> addHolders(leave, open, holders))
                .orElseGet(() -> drains.recordSample(
                        run, DRAIN, "holders", HeldVolumes.shown(Leaves.isWholeCluster(run), holders)));
    }

    private static Optional<Outcome> addHolders(Leave leave, VolumeUsage open, List<DrainRow> holders) {
        List<DrainRow> users = HeldVolumes.users(leave.plan().node(), open);
        if (!leave.plan().drainsInStages() || users.isEmpty()) {
            holders.addAll(users);
            return Optional.empty();
        }
        return leave.round().withServiceGroups(vcs -> {
            holders.addAll(MountDrain.ofNode(leave.plan()).holders(leave.round(), leave.groupWork(), vcs, open));
            return Optional.empty();
        });
    }
}
