package io.quiesce.remote.hosts;

import static io.quiesce.core.facts.Finding.blocks;

import io.quiesce.core.facts.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The identity of the machine that answered at a node's address.
 *
 * @param name its host name; empty if it reported none
 * @param ids its machine ids, the primary id first; empty if it has none
 */
public record Identity(String node, String name, List<String> ids) {

    public Identity {
        ids = List.copyOf(ids);
    }

    /**
     * Returns the findings that forbid shutting these nodes down. Pure.
     *
     * @param identities the identities of all nodes that answered
     * @param going the names of the nodes to shut down
     * @param engineHostIds the ids of the machine on which this engine runs
     */
    public static List<Finding> findShutdownObstacles(
            Collection<Identity> identities, Collection<String> going, Set<String> engineHostIds) {
        List<Finding> findings = new ArrayList<>();
        for (Identity identity : identities) {
            if (going.contains(identity.node) && identity.ids.isEmpty()) {
                findings.add(blocks(identity.node, IdentityCode.NO_ID));
            }
            if (going.contains(identity.node) && identity.ids.stream().anyMatch(engineHostIds::contains)) {
                findings.add(blocks(identity.node, IdentityCode.ENGINE_HOST));
            }
        }
        nodesByMachine(identities).forEach((machine, nodes) -> {
            if (nodes.size() > 1 && nodes.stream().anyMatch(going::contains)) {
                findings.add(blocks(String.join(", ", nodes), IdentityCode.SAME_MACHINE, machine));
            }
        });
        return findings;
    }

    /** The key includes the host name, because cloned machines share their ids. */
    private static Map<String, Set<String>> nodesByMachine(Collection<Identity> identities) {
        Map<String, Set<String>> nodes = new TreeMap<>();
        for (Identity identity : identities) {
            if (!identity.ids.isEmpty()) {
                String machine =
                        (identity.name.isEmpty() ? "a machine" : identity.name) + " with the id " + identity.ids.get(0);
                nodes.computeIfAbsent(machine, any -> new TreeSet<>()).add(identity.node);
            }
        }
        return nodes;
    }
}
