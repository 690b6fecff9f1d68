package io.quiesce.stacks.openvstorage.node;

import java.util.Map;
import java.util.Set;

/** Whether Arakoon can do without a node. */
public sealed interface QuorumVerdict {

    /**
     * The node may be stopped.
     *
     * @param remaining the quorum without the node, by the name of the Arakoon cluster
     * @param unproved nodes whose members count as healthy, though their Arakoon is too old to say so
     */
    record Allowed(Map<String, Quorum> remaining, Set<String> unproved) implements QuorumVerdict {
        public Allowed {
            remaining = Map.copyOf(remaining);
            unproved = Set.copyOf(unproved);
        }
    }

    /** The node must stay on; {@code why} tells the operator the reason in full sentences. */
    record MustStayOn(String why) implements QuorumVerdict {}
}
