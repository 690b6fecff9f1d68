package io.quiesce.vxvm.cluster;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the GAB ports that must be closed before a node that has left is shut down. While one is open, I/O fencing
 * cannot stop cleanly. The host then races for the coordinator disks as it goes down, and another node may panic
 * (Veritas article TECH191874).
 */
public final class BeforeReboot {

    /** The ports of CFS, the VCS engine and CVM. */
    private static final Set<String> IN_THE_WAY = Set.of("f", "h", "u", "v", "w");

    private static final String FENCING = "b";

    private BeforeReboot() {}

    /** Returns a warning for the operator; empty if these ports are closed or the node has no fencing. */
    public static Optional<String> warning(Member node) {
        Set<String> open = new TreeSet<>(node.ports().members().keySet());
        boolean fenced = open.contains(FENCING);
        open.retainAll(IN_THE_WAY);
        if (!fenced || open.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "Before %s is rebooted or switched off, close its ports of GAB (open: %s), or another node may panic."
                                .formatted(node.node(), String.join(", ", open))
                        + " 'hastop -local' stops VCS and closes h, 'fsclustadm cfsdeinit' closes f.");
    }
}
