package io.quiesce.vxvm;

/** The states of the manual page. */
public enum MembershipState {
    MEMBER,
    JOINING,
    ABORTING,
    OUT
}
