package io.quiesce.steps.power;

import io.quiesce.record.transcript.ListedObject;
import java.util.List;

/**
 * Nodes that were switched on, as the form shows them.
 *
 * @param headline says how many nodes the run still waits for
 * @param since how long the run has waited
 * @param rows the nodes that the run still waits for
 */
public record NodesView(String headline, String since, String updated, List<AwaitedNodeRow> rows) {

    /** The name of the variable, and of the stored list. */
    public static final String NAME = "nodes";

    public NodesView {
        rows = List.copyOf(rows);
    }

    /** Returns the nodes that a decision to cut the power can cover: those that do not answer. */
    public List<ListedObject> silent() {
        return rows.stream()
                .filter(row -> !row.answers())
                .map(row -> ListedObject.of(row.node(), row))
                .toList();
    }
}
