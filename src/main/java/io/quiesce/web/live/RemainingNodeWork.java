package io.quiesce.web.live;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.web.evidence.DrainChart;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Describes in a few words the work that an active run has left on each node. Pure. */
final class RemainingNodeWork {

    private RemainingNodeWork() {}

    /**
     * Maps each node's name to its remaining work. The map is empty if the plan switches no node on or off.
     *
     * @param actions the actions of the approved plan
     * @param drain the drain that the run is waiting for
     */
    static Map<String, String> describe(List<PlannedAction> actions, List<NodeSeen> nodes, Optional<DrainChart> drain) {
        Map<String, PlannedPower> switched = new HashMap<>();
        for (PlannedAction action : actions) {
            if (action.power() != null) {
                switched.put(action.where(), action.power());
            }
        }
        if (switched.isEmpty()) {
            return Map.of();
        }
        Map<String, String> ahead = new HashMap<>();
        for (NodeSeen node : nodes) {
            Optional<String> remainder = drain.flatMap(awaited -> remainder(awaited, node));
            ahead.put(node.name(), remainder.orElse(plannedPower(switched.get(node.name()), node)));
        }
        return ahead;
    }

    private static Optional<String> remainder(DrainChart drain, NodeSeen node) {
        int left = Collections.frequency(drain.rows().findValuesAsText("node"), node.name());
        // a large sample stores only some of its rows, so the count could be too low
        return left == 0 || drain.rows().size() < drain.left()
                ? Optional.empty()
                : Optional.of(DrainChart.amount(left, drain.unit()) + " left");
    }

    private static String plannedPower(@Nullable PlannedPower wanted, NodeSeen node) {
        if (wanted == null) {
            return switch (node.presence()) {
                case UP -> "stays on";
                case DOWN -> "stays off";
                case UNKNOWN -> "";
            };
        }
        return switch (wanted) {
            case OFF -> node.presence() == NodePresence.DOWN ? "" : "planned: off";
            case ON -> node.presence() == NodePresence.UP ? "" : "planned: on";
        };
    }
}
