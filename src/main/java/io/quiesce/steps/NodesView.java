package io.quiesce.steps;

import java.util.List;

/**
 * Nodes that were switched on, as the form shows them.
 *
 * @param headline says how many nodes the run still waits for
 * @param since how long the run has waited
 * @param rows the nodes that the run still waits for
 */
public record NodesView(String headline, String since, String updated, List<AwaitedNodeRow> rows) {

    public NodesView {
        rows = FormRows.first(rows);
    }
}
