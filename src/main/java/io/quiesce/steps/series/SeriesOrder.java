package io.quiesce.steps.series;

/**
 * A series as an editor drew it.
 *
 * @param runbook the id of the runbook that each turn runs
 * @param nodes the selector of its nodes, in their order
 * @param lastByCheck the label of the check that names the nodes that go last; empty if there is none
 */
record SeriesOrder(String runbook, String nodes, String lastByCheck) {}
