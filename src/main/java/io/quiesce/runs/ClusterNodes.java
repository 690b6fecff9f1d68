package io.quiesce.runs;

import io.quiesce.command.NodePresence;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.transcript.SeenNodes;
import io.quiesce.transcript.SeenNodes.Seen;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reports the last known state of the inventory's nodes. Thread-safe. */
@Component
final class ClusterNodes {

    /** Sightings up to this long after a run's end still belong to the run, because its clean-up comes last. */
    private static final Duration AFTERWARDS = Duration.ofMinutes(1);

    private final Inventory inventory;
    private final SeenNodes seen;

    ClusterNodes(Inventory inventory, SeenNodes seen) {
        this.inventory = inventory;
        this.seen = seen;
    }

    /** @param at when the node was last probed; null if never */
    record NodeSeen(String name, NodePresence presence, @Nullable Instant at) {

        /** Returns the name of the node's status icon. */
        public String sign() {
            return at == null ? "unseen" : presence.name().toLowerCase(Locale.ROOT);
        }

        public String word() {
            return switch (presence) {
                case UP -> "on";
                case DOWN -> "off";
                case UNKNOWN -> at == null ? "not seen yet" : "unknown";
            };
        }
    }

    /** Returns the nodes of each cluster, in inventory order. */
    Map<String, List<NodeSeen>> all() {
        Map<Target, Seen> known = new HashMap<>();
        seen.all().forEach(each -> known.put(each.target(), each));
        Map<String, List<NodeSeen>> nodes = new HashMap<>();
        inventory.clusters().forEach(cluster -> nodes.put(cluster.name(), of(cluster, known)));
        return nodes;
    }

    /** Returns the nodes of the run's cluster; empty if a node was probed after the run and its clean-up. */
    List<NodeSeen> duringOrRightAfter(Facts run) {
        List<NodeSeen> nodes = all().getOrDefault(run.cluster(), List.of());
        Instant over = run.ended() == null ? Instant.MAX : run.ended().plus(AFTERWARDS);
        return nodes.stream().anyMatch(node -> node.at() != null && node.at().isAfter(over)) ? List.of() : nodes;
    }

    private static List<NodeSeen> of(Cluster cluster, Map<Target, Seen> known) {
        return cluster.nodes().stream()
                .map(node -> {
                    Seen last = known.get(new Target(cluster.name(), node.name()));
                    return last == null
                            ? new NodeSeen(node.name(), NodePresence.UNKNOWN, null)
                            : new NodeSeen(node.name(), last.presence(), last.at());
                })
                .toList();
    }
}
