package io.quiesce.steps.children;

import org.jspecify.annotations.Nullable;

/**
 * A series as an editor drew it.
 *
 * @param runbook the id of the runbook that each turn runs
 * @param nodes the selector of its nodes, in their order
 * @param lastByCheck the label of the check that names the nodes that go last; empty if there is none
 * @param tiers null unless the series takes the clusters of a site. Their runbooks are then a stack, a hyphen and
 *     {@code runbook}
 */
record SeriesOrder(String runbook, String nodes, String lastByCheck, @Nullable Tiers tiers) {

    /** The order in which a site's tiers take their turns. */
    enum Tiers {
        AS_LISTED,
        REVERSED
    }
}
