package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.MountOrder;
import io.quiesce.stacks.vxvm.plan.MountStep;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The next action in unmounting a node's cluster file systems.
 *
 * <p>Primaries move first, because a CFS primary cannot unmount while other nodes have the file system mounted.
 * Force does not override that. {@link MountOrder} orders the rest.
 */
sealed interface Unmounting {

    /** Another member becomes the CFS primary of a file system. */
    record MovePrimary(PrimaryMove primary) implements Unmounting {}

    /** Nothing may be unmounted, because there are holders that no consent covers. */
    record InUse(List<DrainRow> users) implements Unmounting {}

    /** VCS moves or stops a group with mounts, or starts a parent that has waited for that. */
    record AskVcs(GroupRequest request) implements Unmounting {}

    record Unmount(ClusterMount mount) implements Unmounting {}

    record AllUnmounted() implements Unmounting {}

    /**
     * @param alone the mount points that no other member has mounted; their primary cannot and need not move
     * @param volumeUsage the node's open volumes and mounts
     * @param notAgreed the holders that no consent covers
     * @param isDone whether a request to VCS has had its effect
     */
    static Unmounting next(
            LeavePlan plan,
            Set<String> alone,
            VolumeUsage volumeUsage,
            List<DrainRow> notAgreed,
            Predicate<GroupRequest> isDone) {
        for (PrimaryMove primary : plan.primaries()) {
            if (!alone.contains(primary.point()) && isPrimary(plan, volumeUsage, primary.point())) {
                return new MovePrimary(primary);
            }
        }
        if (!notAgreed.isEmpty() && !volumeUsage.mounts().isEmpty()) {
            return new InUse(notAgreed);
        }
        for (MountStep step : MountOrder.leaving(plan)) {
            if (step instanceof MountStep.ByVcs group && !isDone.test(group.request())) {
                return new AskVcs(group.request());
            }
            if (step instanceof MountStep.Direct direct
                    && volumeUsage.mountAt(direct.mount().point()).isPresent()) {
                return new Unmount(direct.mount());
            }
        }
        return new AllUnmounted();
    }

    static boolean isPrimary(LeavePlan plan, VolumeUsage volumeUsage, String point) {
        return volumeUsage
                .mountAt(point)
                .filter(mount -> mount.primary().equals(plan.host()))
                .isPresent();
    }

    /** Whether every other member reports the file system as not mounted. No answer counts as mounted. */
    static boolean isAlone(Collection<Reading<Boolean>> mountedElsewhere) {
        return mountedElsewhere.stream()
                .allMatch(reading -> !reading.asOptional().orElse(true));
    }
}
