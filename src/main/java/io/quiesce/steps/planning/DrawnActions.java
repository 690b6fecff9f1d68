package io.quiesce.steps.planning;

import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import java.util.List;

/** Plans the commands, checks and waits that a run's diagram defines, in addition to the plan of its stack. */
@FunctionalInterface
public interface DrawnActions {

    /** Lists the steps of the diagram. */
    DrawnPlan plan(String runId);

    /** Returns only the rows, possibly without their {@code RowStatus} and {@code RowMark}. */
    default List<DrawnRow> rowsOf(String runId) {
        return plan(runId).rows();
    }

    /** Lists the checks of the cluster's status runbook, each with the given text before its name. */
    default DrawnPlan statusChecks(String runId, String prefix) {
        return new DrawnPlan(List.of(), List.of());
    }
}
