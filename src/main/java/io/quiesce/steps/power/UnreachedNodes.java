package io.quiesce.steps.power;

import io.quiesce.core.command.Target;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Nodes that could not be asked to shut down. A node with a closed port may be up without its SSH server. An
 * unreachable node counts as off once a person has been told about it and has chosen to retry. Pure.
 *
 * @param reasons the message for each node that does not count as off
 * @param unclearNodes all nodes reported as unclear, on this try or before; a retry means that a person has checked
 *     them
 */
record UnreachedNodes(Map<Target, String> reasons, List<String> unclearNodes) {

    /** @param checkedByPerson the {@link #unclearNodes} nodes of the previous try */
    static UnreachedNodes of(Map<Target, Sighting> nodes, Set<String> checkedByPerson) {
        Map<Target, String> reasons = new TreeMap<>();
        Set<String> unclear = new TreeSet<>();
        nodes.forEach((target, seen) -> {
            if (!seen.isProvedOff()) {
                unclear.add(target.node());
                if (!seen.isOutOfReach() || !checkedByPerson.contains(target.node())) {
                    reasons.put(target, sentence(seen));
                }
            }
        });
        return new UnreachedNodes(reasons, List.copyOf(unclear));
    }

    private static String sentence(Sighting seen) {
        String advice = seen.isOutOfReach()
                ? "check it, and retry once it is off or answers; if it does not answer then, it counts as off"
                : "make it reachable, or shut it down by hand and skip it";
        return "the shutdown could not be sent, and the node does not count as off (%s): %s"
                .formatted(seen.silence(), advice);
    }
}
