package io.quiesce.vxvm;

import java.util.Optional;

/**
 * The output of {@code vxdctl -c mode}.
 *
 * @param configd whether vxconfigd is enabled; if not, the node cannot report on the cluster
 * @param master the master's host name
 * @param activity the line {@code state:}, such as {@code joining}
 */
public record Mode(boolean configd, Role role, Optional<String> master, Optional<String> activity) {

    boolean hasRole() {
        return role == Role.MASTER || role == Role.SLAVE;
    }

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
