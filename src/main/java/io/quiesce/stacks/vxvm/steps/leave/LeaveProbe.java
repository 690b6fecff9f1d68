package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.ForcedLeaveConsent;
import io.quiesce.stacks.vxvm.steps.state.HeldVolumes;
import io.quiesce.stacks.vxvm.steps.state.NodeRound;
import io.quiesce.stacks.vxvm.steps.state.NodeRounds;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.List;
import java.util.Optional;

/** Collects the input for {@link LeaveObstacles}. */
final class LeaveProbe {

    private LeaveProbe() {}

    /** Leaves out the unused mounts of the CVM group, which only the leave itself unmounts. */
    static Reading<VolumeUsage> readVolumeUsage(NodeRound round, LeavePlan plan) {
        return round.readVolumeUsage().map(open -> open.withoutMounts(plan.pointsOfCvmGroup()));
    }

    /** @param own the membership that the caller has just read from the node */
    static BeforeLeave read(NodeRound round, LeavePlan plan, Reading<Membership> own) {
        if (own instanceof NotRead<Membership> silent) {
            return new BeforeLeave(
                    own, Optional.empty(), new NotRead<>(silent.why(), silent.result()), false, List.of());
        }
        ForcedLeaveConsent agreed = round.forcedLeaveConsent();
        Reading<VolumeUsage> volumeUsage = readVolumeUsage(round, plan);
        List<DrainRow> holders = volumeUsage
                .asOptional()
                .map(open -> HeldVolumes.all(plan.node(), open))
                .orElse(List.of());
        return new BeforeLeave(
                own,
                plan.actor() == Actor.VCS ? Optional.of(round.readServiceGroups()) : Optional.empty(),
                volumeUsage,
                agreed.isForced(),
                agreed.uncovered(holders),
                NodeRounds.movedGroups(round.run()));
    }
}
