package io.quiesce.steps.machines;

import io.quiesce.core.command.Target;
import io.quiesce.remote.power.SystemUuid;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whether the BMC that the inventory names for a node is the node's own. Pure.
 *
 * <p>Two things count as proof: the BMC reports the node's UUID, or its power state changed with the node. A name that
 * the BMC shows proves nothing, because people enter such names.
 */
sealed interface Ownership {

    /** The BMC belongs to the node. */
    record Own() implements Ownership {}

    /** There is no evidence either way. */
    record Unproved() implements Ownership {}

    /** The BMC reports the UUID of another node. */
    record OfAnother(Target owner) implements Ownership {}

    /**
     * The BMC says "off", but the node answers.
     *
     * @param owner the node that the BMC belongs to, if its UUID identifies one
     */
    record Contradicted(Optional<Target> owner) implements Ownership {}

    /**
     * Decides for each node that has a BMC.
     *
     * @param all every node of the inventory, since a UUID that two machines show proves nothing
     */
    static Map<Target, Ownership> of(Collection<ControlledNode> all) {
        Map<Target, Ownership> ownerships = new TreeMap<>();
        all.stream().filter(ControlledNode::hasController).forEach(node -> ownerships.put(node.node(), of(node, all)));
        return ownerships;
    }

    private static Ownership of(ControlledNode node, Collection<ControlledNode> all) {
        List<ControlledNode> owners =
                node.controllerUuid().map(uuid -> owners(uuid, all)).orElseGet(List::of);
        boolean isAmongOwners =
                owners.stream().anyMatch(owner -> owner.machine().equals(node.machine()));
        Optional<Target> another =
                isAmongOwners ? Optional.empty() : owners.stream().findFirst().map(ControlledNode::node);
        if (node.isContradictory()) {
            return new Contradicted(another);
        }
        if (another.isPresent()) {
            return new OfAnother(another.get());
        }
        return !owners.isEmpty() || node.changed() ? new Own() : new Unproved();
    }

    /** Returns the nodes whose machine has this UUID; none if several machines or BMCs report it. */
    private static List<ControlledNode> owners(SystemUuid uuid, Collection<ControlledNode> all) {
        List<ControlledNode> owners = all.stream()
                .filter(node -> node.system().filter(uuid::equals).isPresent())
                .toList();
        long machines = owners.stream().map(ControlledNode::machine).distinct().count();
        long controllers = all.stream()
                .filter(node -> node.controllerUuid().filter(uuid::equals).isPresent())
                .map(ControlledNode::controller)
                .distinct()
                .count();
        return machines == 1 && controllers == 1 ? owners : List.of();
    }
}
