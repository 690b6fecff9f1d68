package io.quiesce.stacks.vxvm.cluster;

import java.util.Collection;
import java.util.List;

/** The software that controls a node's CVM membership, as detected on that node. */
public enum Actor {
    /** VCS runs on the node and has a group with a CVMCluster resource. The run asks VCS to take CVM offline. */
    VCS,
    /** No cluster monitor is installed. The run calls {@code vxclustadm} directly. */
    NONE,
    /** Serviceguard is installed: no runbook may touch CVM behind its back. */
    SERVICEGUARD,
    /**
     * VCS is installed, but does not answer or does not control CVM. No run may change the node until that is resolved.
     */
    UNCLEAR;

    /**
     * Returns the actor that the run asks to join the node. If VCS does not answer on the node, the result is still
     * {@link #VCS}, provided that a member lists the node in the CVM group.
     */
    public static Actor forJoin(Member node, Collection<Member> members) {
        boolean vcsControlsIt = members.stream()
                .flatMap(member -> member.cvmGroup().stream())
                .anyMatch(cvm -> cvm.systems().contains(node.host()));
        return node.actor() == UNCLEAR && node.vcs().isEmpty() && vcsControlsIt ? VCS : node.actor();
    }

    /** Returns the actor of these nodes. VCS counts if it answers on one of them. */
    public static Actor ofCluster(Collection<Member> nodes) {
        List<Actor> actors = nodes.stream().map(Member::actor).distinct().toList();
        if (actors.contains(VCS)) {
            return VCS;
        }
        return actors.size() == 1 ? actors.getFirst() : UNCLEAR;
    }
}
