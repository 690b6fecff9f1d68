package io.quiesce.stacks.openvstorage.node;

/** A member of an Arakoon cluster, as the configuration lists it. The framework uses the machine id as its id. */
public record ArakoonPeer(String id, String address) {

    /** Whether this member's name is the node's machine id or host name. */
    public boolean runsOn(NodeFacts node) {
        return node.machineId().filter(id::equals).isPresent() || id.equals(node.hostname());
    }
}
