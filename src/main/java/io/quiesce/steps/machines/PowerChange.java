package io.quiesce.steps.machines;

import io.quiesce.core.command.Target;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides whether exactly one node changed its power state between two probes. Only such a change proves that a BMC
 * belongs to the node. Pure.
 *
 * <p>If two nodes with swapped BMCs both go off, each BMC seems to follow its node. Every other node's power must
 * therefore be known and unchanged. That rules out any swap within the cluster.
 */
final class PowerChange {

    private PowerChange() {}

    /** The power of a node, as both the node and its BMC say. */
    enum ObservedPower {
        ON,
        OFF,
        /** Node and BMC disagree, or the state of one is unknown. */
        UNCLEAR
    }

    static Map<String, ObservedPower> byNode(Collection<BmcObservation> nodes) {
        Map<String, ObservedPower> powers = new TreeMap<>();
        nodes.forEach(node -> powers.put(node.node().node(), powerOf(node)));
        return powers;
    }

    private static ObservedPower powerOf(BmcObservation node) {
        if (node.isOn()) {
            return ObservedPower.ON;
        }
        return node.isOff() ? ObservedPower.OFF : ObservedPower.UNCLEAR;
    }

    /**
     * Whether the change of this node proves its BMC.
     *
     * @param before each node of the cluster, before the node was switched
     * @param after the same nodes, after it had gone off or come up
     */
    static boolean proves(Target node, Map<String, ObservedPower> before, Map<String, ObservedPower> after) {
        Map<String, ObservedPower> othersBefore = new TreeMap<>(before);
        Map<String, ObservedPower> othersAfter = new TreeMap<>(after);
        ObservedPower was = othersBefore.remove(node.node());
        ObservedPower is = othersAfter.remove(node.node());
        return ((was == ObservedPower.ON && is == ObservedPower.OFF)
                        || (was == ObservedPower.OFF && is == ObservedPower.ON))
                && othersBefore.equals(othersAfter)
                && !othersBefore.containsValue(ObservedPower.UNCLEAR);
    }
}
