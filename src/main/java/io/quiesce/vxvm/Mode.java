package io.quiesce.vxvm;

import java.util.Optional;

/**
 * The output of {@code vxdctl -c mode}.
 *
 * @param configd whether vxconfigd is enabled; if not, the node cannot report on the cluster
 * @param master the master's host name
 * @param activity the line {@code state:}, such as {@code joining}
 */
public record Mode(boolean configd, CvmRole role, Optional<String> master, Optional<String> activity) {

    boolean hasRole() {
        return role == CvmRole.MASTER || role == CvmRole.SLAVE;
    }
}
