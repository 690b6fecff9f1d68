package io.quiesce.stacks.vxvm.cluster;

import java.util.OptionalInt;
import java.util.Set;

/**
 * The output of {@code vxclustadm -v nodestate} on one node.
 *
 * @param reason why the node last left, as printed; empty if none is printed. The reason stays until the next leave, so
 *     alone it proves nothing about the current one.
 * @param nodeId the node's own CVM id; empty if the node is out of the cluster
 * @param masterId the CVM id of the master; empty if the node is out of the cluster
 * @param members CVM ids of the members
 * @param joiners CVM ids of nodes that are joining
 * @param leavers CVM ids of nodes that are leaving
 * @param sequence the number of the last reconfiguration, as printed ({@code 0x…}); empty if the node is out
 * @param switchingMaster whether the master role is being handed on
 */
public record Membership(
        MembershipState state,
        String reason,
        OptionalInt nodeId,
        OptionalInt masterId,
        Set<Integer> members,
        Set<Integer> joiners,
        Set<Integer> leavers,
        String sequence,
        boolean switchingMaster) {

    /** The reason printed after a clean leave. It may be left over from an earlier leave. */
    public static final String USER_INITIATED_STOP = "user initiated stop";

    public Membership {
        members = Set.copyOf(members);
        joiners = Set.copyOf(joiners);
        leavers = Set.copyOf(leavers);
    }

    static Membership withoutIds(MembershipState state, String reason, boolean switchingMaster) {
        OptionalInt noId = OptionalInt.empty();
        return new Membership(state, reason, noId, noId, Set.of(), Set.of(), Set.of(), "", switchingMaster);
    }

    public boolean isMember() {
        return state == MembershipState.MEMBER;
    }

    /** Whether this one sample shows no join, no leave and no transfer of the master role. */
    public boolean isQuiet() {
        return joiners.isEmpty() && leavers.isEmpty() && !switchingMaster;
    }

    public String stateText() {
        return switch (state) {
            case MEMBER -> "a member";
            case JOINING -> "joining";
            case ABORTING -> "being evicted (cluster aborting)";
            case OUT -> "out of the cluster";
        };
    }
}
