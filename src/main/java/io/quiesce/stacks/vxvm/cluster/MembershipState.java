package io.quiesce.stacks.vxvm.cluster;

/** The states of a node in its cluster, as vxclustadm(1M) lists them. */
public enum MembershipState {
    MEMBER,
    JOINING,
    ABORTING,
    OUT
}
