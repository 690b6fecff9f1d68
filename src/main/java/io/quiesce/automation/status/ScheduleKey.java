package io.quiesce.automation.status;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Schedule.PlanOnly;
import io.quiesce.run.lock.ReadOnlyRun;

/**
 * Identifies a schedule entry. At most one scheduled run is active for each.
 *
 * @param node empty for the whole cluster
 */
record ScheduleKey(String cluster, String runbook, String node) {

    static ScheduleKey of(ReadOnlyRun run) {
        return new ScheduleKey(run.lock().cluster(), run.lock().runbook(), run.node());
    }

    static ScheduleKey of(Cluster cluster, PlanOnly entry) {
        return new ScheduleKey(cluster.name(), entry.runbook(), entry.node());
    }
}
