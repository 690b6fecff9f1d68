package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.PrimaryMove;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Openness;
import io.quiesce.steps.drain.DrainRow;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The next action in unmounting a node's cluster file systems.
 *
 * <p>Primaries move first, because a CFS primary cannot unmount while other nodes have the file system mounted.
 * Checkpoints come next, because a mounted checkpoint keeps its file system mounted. Force overrides neither rule.
 */
sealed interface Unmounting {

    /** Another member becomes the CFS primary of a file system. */
    record MovePrimary(PrimaryMove primary) implements Unmounting {}

    /** Nothing may be unmounted, because there are holders that no consent covers. */
    record InUse(List<DrainRow> users) implements Unmounting {}

    /**
     * VCS takes a group with mounts offline.
     *
     * @param isMoving whether the group is already in transition on the node
     */
    record TakeOffline(GroupMove move, boolean isMoving) implements Unmounting {}

    record Unmount(ClusterMount mount) implements Unmounting {}

    record AllUnmounted() implements Unmounting {}

    /**
     * @param alone the mount points that no other member has mounted; their primary cannot and need not move
     * @param openness the node's open volumes and mounts
     * @param notAgreed the holders that no consent covers
     * @param vcs the service groups; empty if none of the plan's groups mounts anything
     */
    static Unmounting next(
            LeavePlan plan, Set<String> alone, Openness openness, List<DrainRow> notAgreed, Optional<Vcs> vcs) {
        for (PrimaryMove primary : plan.primaries()) {
            if (!alone.contains(primary.point()) && isPrimary(plan, openness, primary.point())) {
                return new MovePrimary(primary);
            }
        }
        if (!notAgreed.isEmpty() && !openness.mounts().isEmpty()) {
            return new InUse(notAgreed);
        }
        List<ClusterMount> mounted = plan.mounts().stream()
                .filter(mount -> openness.mountAt(mount.point()).isPresent())
                .toList();
        for (ClusterMount mount : mounted) {
            if (mount.isCheckpoint()) {
                return new Unmount(mount);
            }
        }
        for (GroupMove move : plan.moves()) {
            if (move.mounts() && vcs.isPresent() && !vcs.get().isOffline(move.group(), plan.host())) {
                return new TakeOffline(move, vcs.get().isMoving(move.group(), plan.host()));
            }
        }
        return mounted.isEmpty() ? new AllUnmounted() : new Unmount(mounted.get(0));
    }

    static boolean isPrimary(LeavePlan plan, Openness openness, String point) {
        return openness.mountAt(point)
                .filter(mount -> mount.primary().equals(plan.host()))
                .isPresent();
    }

    /** Whether every other member reports the file system as not mounted. No answer counts as mounted. */
    static boolean isAlone(Collection<Reading<Boolean>> mountedElsewhere) {
        return mountedElsewhere.stream()
                .allMatch(reading -> !reading.asOptional().orElse(true));
    }
}
