package io.quiesce.vxvm;

/**
 * The output of {@code vxdctl -c mode}.
 *
 * @param configd whether vxconfigd is enabled; if not, the node cannot report on the cluster
 * @param master the master's host name; empty if none is printed
 * @param state the current activity, such as {@code joining}; empty if there is none
 */
public record Mode(boolean configd, Role role, String master, String state) {

    /** Master and slave, or primary and secondary in newer versions. */
    public enum Role {
        MASTER,
        SLAVE,
        /** The node is in the cluster, but has no role yet. */
        NOT_SET,
        /** The cluster is not active on this node. */
        OUT
    }
}
