package io.quiesce.web.live;

import io.quiesce.core.command.NodePresence;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The last known state of a node.
 *
 * @param at when the node was last probed; null if never
 */
public record NodeSeen(
        String name, NodePresence presence, @Nullable Instant at) {

    public static long count(List<NodeSeen> nodes, NodePresence presence) {
        return nodes.stream().filter(node -> node.presence() == presence).count();
    }

    public boolean wasSeenOffAfter(Instant moment) {
        return presence == NodePresence.DOWN && at != null && at.isAfter(moment);
    }

    /** Returns the name of the node's status icon. */
    public String icon() {
        return at == null ? "unseen" : presence.name().toLowerCase(Locale.ROOT);
    }

    public String label() {
        return switch (presence) {
            case UP -> "on";
            case DOWN -> "off";
            case UNKNOWN -> at == null ? "not seen yet" : "unknown";
        };
    }
}
