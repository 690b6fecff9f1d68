package io.quiesce.openvstorage;

/**
 * A member of an Arakoon cluster, as the configuration lists it.
 *
 * @param id its name; the framework gives it the id of its machine
 * @param address where the others reach it
 */
public record ArakoonPeer(String id, String address) {

    /** Whether this member's name is the node's machine id or host name. */
    boolean is(NodeFacts node) {
        return node.machineId().filter(id::equals).isPresent() || id.equals(node.hostname());
    }
}
