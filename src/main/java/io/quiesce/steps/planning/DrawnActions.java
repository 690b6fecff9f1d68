package io.quiesce.steps.planning;

import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.List;
import java.util.function.UnaryOperator;

/** Plans the commands, checks and waits that a run's diagram defines, in addition to the plan of its stack. */
@FunctionalInterface
public interface DrawnActions {

    /** Lists the steps of the diagram, each transformed by {@code given} first. */
    DrawnPlan plan(String runId, UnaryOperator<DrawnAction> given);

    /** Returns only the rows, possibly without their {@code RowStatus} and {@code RowMark}. */
    default List<DrawnRow> rowsOf(String runId, UnaryOperator<DrawnAction> given) {
        return plan(runId, given).rows();
    }

    /** Lists the checks of the cluster's status runbook, each with the given text before its name. */
    default DrawnPlan statusChecks(String runId, String prefix) {
        return new DrawnPlan(List.of(), List.of());
    }
}
