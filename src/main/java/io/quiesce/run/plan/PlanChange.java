package io.quiesce.run.plan;

/**
 * One difference between the approved plan and a later one, as the form shows it.
 *
 * @param change the kind of difference
 * @param where a node, a volume or a cluster
 * @param what the action or the finding
 */
public record PlanChange(String change, String where, String what) {}
