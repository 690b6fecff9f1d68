package io.quiesce.run.plan;

/**
 * One difference between the approved plan and the plan of a later survey, as the form shows it.
 *
 * @param change the kind of difference
 * @param where a node, a volume or a cluster
 * @param what the act or the finding
 */
public record PlanChange(String change, String where, String what) {}
