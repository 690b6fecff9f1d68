package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.plan.MountOrder;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupReturns;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import java.util.function.Predicate;

/**
 * A node to restore, and the record of what was taken from it.
 *
 * @param host the node's host name; empty if unknown
 */
public record NodeToRestore(Target node, String host, LeaveRecord record) {

    public GroupWork groupWork() {
        return GroupWork.returning(record, host);
    }

    /** Follows the failover groups that VCS has started elsewhere after a shutdown of the cluster. */
    public NodeToRestore withGroupsInPlace(Vcs vcs) {
        Predicate<GroupMove> isNeededHere =
                move -> (!move.points().isEmpty() && !record.applications().isEmpty())
                        || record.mounts().stream().anyMatch(mount -> MountOrder.restsOn(mount, move));
        return new NodeToRestore(
                node, host, record.withGroups(GroupReturns.inPlace(record.groups(), vcs, host, isNeededHere)));
    }
}
