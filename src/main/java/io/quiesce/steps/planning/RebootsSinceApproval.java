package io.quiesce.steps.planning;

import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.row.RunRows;
import io.quiesce.runbooks.deploy.VersionHistory;
import io.quiesce.runbooks.files.RunbookPurpose;
import java.util.List;
import org.springframework.stereotype.Component;

/** Finds the hosts that have rebooted since the plan of a shutdown was approved. That shutdown may have happened. */
@Component
public final class RebootsSinceApproval {

    private final NodeMachines machines;
    private final RunRows rows;
    private final VersionHistory history;
    private final Battery battery;

    RebootsSinceApproval(NodeMachines machines, RunRows rows, VersionHistory history, Battery battery) {
        this.machines = machines;
        this.rows = rows;
        this.history = history;
        this.battery = battery;
    }

    /** @param approvedId the run itself, or the plan-only run that its series has had approved */
    public List<PlanChange> find(String approvedId, String runId) {
        return machines.findRebooted(approvedId, runId).stream()
                .filter(any -> isShutdown(runId) && !battery.wasBatteryShutdown(runId))
                .map(node -> new PlanChange("rebooted", node, "It has rebooted since the plan was approved."))
                .toList();
    }

    private boolean isShutdown(String runId) {
        return rows.findByIds(List.of(runId)).values().stream()
                .anyMatch(run -> history.findPurpose(run) == RunbookPurpose.SHUTDOWN);
    }
}
