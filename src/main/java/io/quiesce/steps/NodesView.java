package io.quiesce.steps;

import java.util.List;

/**
 * Nodes that were switched on, as the form shows them.
 *
 * @param headline says how many nodes the run still waits for
 * @param since how long the run has waited
 * @param rows the nodes that the run still waits for
 */
public record NodesView(String headline, String since, String updated, List<Row> rows) {

    private static final int MOST_ROWS = 200;

    public NodesView {
        rows = rows.stream().limit(MOST_ROWS).toList();
    }

    /**
     * One node.
     *
     * @param node the node's name, for forms that show an item beside its node
     * @param state the node's state, and what is missing
     * @param answers whether the node answers and is merely not ready yet
     */
    public record Row(String what, String node, String state, boolean answers) {}
}
