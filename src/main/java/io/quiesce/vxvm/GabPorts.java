package io.quiesce.vxvm;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The output of {@code gabconfig -a}: which ports are open, and for which nodes. InfoScale support article 100034056
 * explains the port letters.
 *
 * @param members the LLT ids of the member nodes, by port letter
 * @param jeopardy whether a node has only one heartbeat link left
 */
public record GabPorts(Map<String, Set<Integer>> members, boolean jeopardy) {

    /** GAB is not installed. */
    public static final GabPorts NONE = new GabPorts(Map.of(), false);

    /**
     * The CVM ports, which close when a node leaves. The CFS port f proves nothing, because it stays open until {@code
     * fsclustadm cfsdeinit} is run.
     */
    public static final Set<String> OF_CVM = Set.of("v", "w");

    public GabPorts {
        Map<String, Set<Integer>> copy = new TreeMap<>();
        members.forEach((port, ids) -> copy.put(port, Set.copyOf(ids)));
        members = Map.copyOf(copy);
    }
}
