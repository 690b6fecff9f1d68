package io.quiesce.core.facts;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What a person must know about a node after a run, before taking the next step.
 *
 * @param node empty if it is not known which node is affected
 * @param topic a key that the stack chooses; a later run clears the caution by cluster, node and topic
 * @param text whole sentences that name the node
 * @param clearedAt when the hosts showed that a warning no longer applies
 */
public record Caution(
        String cluster,
        String node,
        String topic,
        Kind kind,
        String text,
        @Nullable Instant clearedAt) {

    /** Whether the news is bad or good. */
    public enum Kind {
        WARNING,
        ALL_CLEAR
    }

    public static Caution warning(String cluster, String node, String topic, String text) {
        return new Caution(cluster, node, topic, Kind.WARNING, text, null);
    }

    public static Caution allClear(String cluster, String node, String topic, String text) {
        return new Caution(cluster, node, topic, Kind.ALL_CLEAR, text, null);
    }

    /** Whether this is a warning that still applies. */
    public boolean stillHolds() {
        return kind == Kind.WARNING && clearedAt == null;
    }
}
