package io.quiesce.steps.children;

import org.jspecify.annotations.Nullable;

/**
 * The inputs that define a series in a diagram.
 *
 * @param runbook the id of the runbook that each turn runs
 * @param nodes the selector of its nodes, in their order
 * @param lastByCheck the label of the check that names the nodes that go last; empty if there is none
 * @param tiers null unless the turns are the clusters of a site. Then {@code runbook} is a suffix: for example,
 *     {@code shutdown} runs {@code ceph-shutdown} on a Ceph cluster
 */
record SeriesOrder(
        String runbook,
        String nodes,
        String lastByCheck,
        @Nullable Tiers tiers) {

    /** The order in which a site's tiers take their turns. */
    enum Tiers {
        AS_LISTED,
        REVERSED
    }
}
