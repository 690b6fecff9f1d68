package io.quiesce.web.history;

import java.util.List;

/**
 * The latest version of a runbook.
 *
 * @param purpose the first sentence of the diagram's documentation; empty if there is none
 * @param ends the possible ends of a run, in diagram order
 * @param needsNodes whether the runbook needs at least one node that is on
 */
public record StartableRunbook(
        String key, String name, String purpose, List<RunbookEnd> ends, boolean needsNodes, RunbookAction action) {

    public StartableRunbook {
        ends = List.copyOf(ends);
    }

    /**
     * Returns the label of a button that starts this runbook. It always names the node or the cluster.
     *
     * @param node empty for the whole cluster
     */
    public String label(String cluster, String node) {
        return action.label(cluster, node)
                .or(() -> action.label(cluster, ""))
                .orElseGet(() -> "%s (%s)".formatted(name, node.isEmpty() ? cluster : node));
    }
}
