package io.quiesce.automation.schedule;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Schedule.PlanOnly;
import io.quiesce.run.lease.ReadOnlyRun;

/**
 * Identifies a schedule entry. At most one scheduled run is active for each.
 *
 * @param node empty for the whole cluster
 */
record Subject(String cluster, String runbook, String node) {

    static Subject of(ReadOnlyRun run) {
        return new Subject(run.lease().cluster(), run.lease().runbook(), run.node());
    }

    static Subject of(Cluster cluster, PlanOnly entry) {
        return new Subject(cluster.name(), entry.runbook(), entry.node());
    }
}
