package io.quiesce.steps;

import io.quiesce.plan.FindingSeverity;
import io.quiesce.plan.StepKind;
import io.quiesce.runbooks.approval.DrawnStep;
import io.quiesce.runbooks.approval.PlanRow;
import io.quiesce.runbooks.approval.PlanView;
import io.quiesce.runbooks.approval.ShownFinding;
import java.util.ArrayList;
import java.util.List;

/** Adds the steps and findings of the diagram to the view of a stack's plan. Pure. */
final class DrawnPlanView {

    private DrawnPlanView() {}

    /** If the stack has steps of its own, each drawn step names its predecessor instead of having a number. */
    static PlanView addTo(PlanView view, DrawnPlan drawn) {
        List<ShownFinding> findings = new ArrayList<>(view.findings());
        // the most severe findings come first
        drawn.findings()
                .forEach(finding -> findings.add(
                        finding.severity() == FindingSeverity.INFORMS ? findings.size() : 0, ShownFinding.of(finding)));
        boolean hasStackSteps = !view.steps().isEmpty();
        List<PlanRow> steps = new ArrayList<>(view.steps());
        for (DrawnRow row : drawn.rows()) {
            DrawnStep step = new DrawnStep(
                    row.step(),
                    row.what(),
                    row.nodes(),
                    "",
                    row.when(),
                    "",
                    hasStackSteps ? row.after() : "",
                    List.of(),
                    "",
                    row.forceful(),
                    "",
                    "");
            Integer order = hasStackSteps ? null : steps.size() + 1;
            steps.add(new PlanRow(order, row.where(), null, row.description(hasStackSteps), StepKind.change, step));
        }
        return view.with(steps, findings);
    }
}
