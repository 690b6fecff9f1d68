package io.quiesce.steps;

/**
 * One difference between the approved plan and the plan of a later survey, as the form shows it.
 *
 * @param where a node, a volume or a cluster
 * @param what the act or the finding
 */
record PlanChange(String change, String where, String what) {

    static final String FOUND = "new finding";
    static final String ADDED = "will be done too";
    static final String DROPPED = "will not be done any more";
    static final String OTHER = "differs";
}
