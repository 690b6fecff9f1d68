package io.quiesce.stacks.vxvm.steps.leave;

import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeaveFindings;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.LeavePreflightResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The state of the master role's transfer away from the leaving node. */
sealed interface MasterHandover {

    /** The node is not the master, as the planned successor confirms if there is one, or it may leave as master. */
    record NothingToHandOver() implements MasterHandover {}

    /** The node is the master, but the plan names no successor. */
    record NoSuccessor() implements MasterHandover {}

    /** The cluster has to settle first; {@code node} is the node to name if the wait fails. */
    record AwaitQuietCluster(String node, String why) implements MasterHandover {}

    /** The node may hand the role on now. */
    record HandRoleTo(String host) implements MasterHandover {}

    /** Honours the consent, given with the plan, that the node leaves as master. */
    static MasterHandover asApproved(LeavePreflightResult approved, Member leaving, Optional<Member> successor) {
        boolean consented =
                approved.findings().stream().anyMatch(found -> LeaveFindings.LEAVES_AS_MASTER.equals(found.kind()));
        return consented ? new NothingToHandOver() : of(approved.plan(), leaving, successor);
    }

    /** @param successor the member that takes the role over; empty if the plan names none */
    static MasterHandover of(LeavePlan plan, Member leaving, Optional<Member> successor) {
        if (successor.isEmpty()) {
            return leaving.isMaster() ? new NoSuccessor() : new NothingToHandOver();
        }
        Member other = successor.get();
        if (!leaving.isMaster()) {
            // an administrator may have chosen another master; any master but the leaving node will do
            return other.membership().isQuiet() && !other.mode().master().equals(Optional.of(plan.host()))
                    ? new NothingToHandOver()
                    : new AwaitQuietCluster(
                            plan.newMaster(),
                            "%s still names %s as the master.".formatted(plan.newMaster(), plan.host()));
        }
        List<String> busy = Stream.of(leaving, other)
                .filter(member -> !member.membership().isQuiet())
                .map(Member::node)
                .toList();
        return busy.isEmpty()
                ? new HandRoleTo(other.host())
                : new AwaitQuietCluster(
                        plan.node(), "The cluster is reconfiguring, as %s says.".formatted(String.join(" and ", busy)));
    }
}
