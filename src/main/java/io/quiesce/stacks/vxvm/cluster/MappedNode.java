package io.quiesce.stacks.vxvm.cluster;

/**
 * One node in the output of {@code vxclustadm nidmap}.
 *
 * @param host its name as CVM knows it
 * @param cvmId its id in CVM: the number of its bit in the masks of {@link Membership}
 * @param monitorId its id in the cluster monitor (LLT), by which GAB identifies it
 * @param state as printed, such as {@code Joined: Slave}
 */
public record MappedNode(String host, int cvmId, int monitorId, String state) {

    public boolean isJoined() {
        return state.startsWith("Joined");
    }
}
