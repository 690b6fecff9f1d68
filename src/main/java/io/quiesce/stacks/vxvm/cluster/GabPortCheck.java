package io.quiesce.stacks.vxvm.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the GAB ports that must be closed before a node that has left is shut down. While one is open, I/O fencing
 * cannot stop cleanly. The host then races for the coordinator disks as it goes down, and another node may panic
 * (Veritas article TECH191874).
 */
public final class GabPortCheck {

    /** The topic of the {@link io.quiesce.core.facts.Caution} about open ports. */
    public static final String TOPIC = "gab-ports";

    /** The ports of CFS, the VCS engine and CVM. */
    private static final Set<String> IN_THE_WAY = Set.of("f", "h", "u", "v", "w");

    /** A leave stops neither CFS nor the VCS engine. */
    private static final Set<String> STAY_OPEN = Set.of("f", "h");

    private static final String FENCING = "b";

    private GabPortCheck() {}

    /** Returns a warning for the operator; empty if these ports are closed or the node has no fencing. */
    public static Optional<String> warning(Member node) {
        List<String> open = portsInTheWay(node);
        return open.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Do not reboot or power off %s by hand: its GAB ports are open (%s), so another node may panic. Use vxvm-stop-node or vxvm-reboot-node."
                                .formatted(node.node(), String.join(", ", open)));
    }

    /** Returns the ports that a member will still have open when it has left; none if it has no fencing. */
    public static List<String> portsAfterLeave(Member member) {
        return portsInTheWay(member).stream().filter(STAY_OPEN::contains).toList();
    }

    /** Returns the ports of CFS, VCS and CVM that are open on the node, with or without fencing. */
    public static List<String> openPorts(Member node) {
        return node.ports().members().keySet().stream()
                .filter(IN_THE_WAY::contains)
                .sorted()
                .toList();
    }

    private static List<String> portsInTheWay(Member node) {
        return node.ports().members().containsKey(FENCING) ? openPorts(node) : List.of();
    }
}
