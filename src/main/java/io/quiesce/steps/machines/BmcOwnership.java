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
sealed interface BmcOwnership {

    /** The BMC belongs to the node. */
    record Own() implements BmcOwnership {}

    /** There is no evidence either way. */
    record Unproved() implements BmcOwnership {}

    /** The BMC reports the UUID of another node. */
    record OfAnother(Target owner) implements BmcOwnership {}

    /**
     * The BMC says "off", but the node answers.
     *
     * @param owner the node that the BMC belongs to, if its UUID identifies one
     */
    record Contradicted(Optional<Target> owner) implements BmcOwnership {}

    /**
     * Decides for each node that has a BMC.
     *
     * @param all every node of the inventory, since a UUID that two machines show proves nothing
     */
    static Map<Target, BmcOwnership> determineAll(Collection<BmcObservation> all) {
        Map<Target, BmcOwnership> ownerships = new TreeMap<>();
        all.stream().filter(BmcObservation::hasBmc).forEach(node -> ownerships.put(node.node(), of(node, all)));
        return ownerships;
    }

    private static BmcOwnership of(BmcObservation node, Collection<BmcObservation> all) {
        List<BmcObservation> owners =
                node.bmcUuid().map(uuid -> owners(uuid, all)).orElseGet(List::of);
        boolean isAmongOwners =
                owners.stream().anyMatch(owner -> owner.sshEndpoint().equals(node.sshEndpoint()));
        Optional<Target> another =
                isAmongOwners ? Optional.empty() : owners.stream().findFirst().map(BmcObservation::node);
        if (node.isContradictory()) {
            return new Contradicted(another);
        }
        if (another.isPresent()) {
            return new OfAnother(another.get());
        }
        return !owners.isEmpty() || node.changed() ? new Own() : new Unproved();
    }

    /** Returns the nodes whose machine has this UUID; none if several machines or BMCs report it. */
    private static List<BmcObservation> owners(SystemUuid uuid, Collection<BmcObservation> all) {
        List<BmcObservation> owners = all.stream()
                .filter(node -> node.system().filter(uuid::equals).isPresent())
                .toList();
        long machines =
                owners.stream().map(BmcObservation::sshEndpoint).distinct().count();
        long bmcs = all.stream()
                .filter(node -> node.bmcUuid().filter(uuid::equals).isPresent())
                .map(BmcObservation::bmcAddress)
                .distinct()
                .count();
        return machines == 1 && bmcs == 1 ? owners : List.of();
    }
}
