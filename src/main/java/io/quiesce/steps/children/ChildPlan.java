package io.quiesce.steps.children;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.CheckCode;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.plan.StoredView;
import io.quiesce.run.series.Turn;
import java.util.List;
import java.util.Map;

/**
 * The plan of one turn of a series, as made by its plan-only run.
 *
 * @param findings excludes the findings that are derived from {@code checks}
 * @param scripts the text of each script, by name
 */
record ChildPlan(
        Turn turn,
        PlannedChild run,
        List<Finding> findings,
        List<RecordedCheck> checks,
        List<PlanRow> steps,
        Map<String, String> scripts) {

    /** For a turn that is planned only when it begins. */
    static ChildPlan none(Turn turn) {
        return new ChildPlan(turn, PlannedChild.NONE, List.of(), List.of(), List.of(), Map.of());
    }

    static ChildPlan of(Turn turn, StoredPlan plan) {
        StoredView view = plan.document().view().orElseThrow();
        return new ChildPlan(
                turn,
                new PlannedChild(plan.runId(), plan.hash()),
                plan.findings().stream()
                        .filter(finding -> !CheckCode.includes(finding.code()))
                        .toList(),
                plan.document().checks(),
                Json.read("the plan of a child run", view.whole(), PlanView.class)
                        .steps(),
                view.scripts());
    }
}
