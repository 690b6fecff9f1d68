package io.quiesce.stacks.vxvm.plan;

import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Orders the mounts that VCS manages and those that it does not. A mount rests on the file system of its mount point,
 * and a bind mount also on that of its source. It is unmounted before these, and mounted after them. Pure.
 */
public final class MountOrder {

    private final List<ClusterMount> left;
    private final List<MountStep> steps = new ArrayList<>();

    private MountOrder(List<ClusterMount> mounts) {
        this.left = new ArrayList<>(mounts);
    }

    /** Checkpoints go first, because a mounted checkpoint keeps its file system mounted. */
    public static List<MountStep> leaving(LeavePlan plan) {
        MountOrder order = new MountOrder(plan.mounts());
        for (GroupRequest request : plan.groupSequence().leaving(true)) {
            if (request.program().isEmpty()) {
                order.unmount(ClusterMount::isCheckpoint);
                order.unmount(mount -> restsOn(mount, request.move()));
            }
            order.steps.add(new MountStep.ByVcs(request));
        }
        order.unmount(ClusterMount::isCheckpoint);
        order.unmount(any -> true);
        return order.steps;
    }

    /** @param mounts in the order in which they were unmounted */
    public static List<MountStep> returning(List<GroupMove> moves, List<ClusterMount> mounts, String host) {
        return returning(moves, mounts, new GroupSequence(moves, host).returning(true));
    }

    /** @param requests those for the groups with mounts */
    public static List<MountStep> returning(
            List<GroupMove> moves, List<ClusterMount> mounts, List<GroupRequest> requests) {
        MountOrder order = new MountOrder(mounts);
        Collections.reverse(order.left);
        List<GroupMove> away = new ArrayList<>(moves);
        for (GroupRequest request : requests) {
            if (request.putsBack() && request.move().runsDuringDrain()) {
                // the group's programs may need any file system that can be mounted by now
                order.mount(mount -> !order.restsOnAny(mount, away));
            }
            away.removeIf(move -> request.putsBack() && move.equals(request.move()));
            order.mount(mount -> request.putsBack()
                    && request.move().points().stream().anyMatch(point -> isWithin(point, mount.point())));
            order.steps.add(new MountStep.ByVcs(request));
        }
        order.mount(any -> true);
        return order.steps;
    }

    private void unmount(Predicate<ClusterMount> isDue) {
        add(isDue, MountOrder::restsOn);
    }

    private void mount(Predicate<ClusterMount> isDue) {
        add(isDue, (outer, inner) -> restsOn(inner, outer));
    }

    private void add(Predicate<ClusterMount> isDue, BiPredicate<ClusterMount, ClusterMount> goesBefore) {
        for (ClusterMount mount : List.copyOf(left)) {
            if (isDue.test(mount) && left.remove(mount)) {
                add(other -> goesBefore.test(other, mount), goesBefore);
                steps.add(new MountStep.Direct(mount));
            }
        }
    }

    private boolean restsOnAny(ClusterMount mount, List<GroupMove> groups) {
        return groups.stream().anyMatch(move -> !move.isOfCvm() && restsOn(mount, move))
                || left.stream()
                        .anyMatch(
                                outer -> !restsOn(outer, mount) && restsOn(mount, outer) && restsOnAny(outer, groups));
    }

    public static boolean restsOn(ClusterMount mount, GroupMove move) {
        return move.points().stream().anyMatch(point -> restsOn(mount, point));
    }

    private static boolean restsOn(ClusterMount inner, ClusterMount outer) {
        return restsOn(inner, outer.point());
    }

    public static boolean restsOn(ClusterMount mount, String point) {
        return isWithin(mount.point(), point) || isWithin(mount.bindSource(), point);
    }

    private static boolean isWithin(String path, String point) {
        return (path + "/").startsWith(point + "/");
    }
}
