package io.quiesce.steps.planning;

import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.RebootSettings;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.DrawnStep;
import io.quiesce.run.plan.ExpressionWords;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlannedScript;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.plan.RowStatus;
import io.quiesce.run.plan.ShownFinding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the steps and findings of the diagram to the view of a stack's plan. Pure. */
final class DrawnPlanView {

    private DrawnPlanView() {}

    static PlanView addTo(PlanView view, DrawnPlan drawn) {
        return addTo(view, drawn, 0);
    }

    /** @param later how many of the stack's last rows follow the drawn steps */
    static PlanView addTo(PlanView view, DrawnPlan drawn, int later) {
        List<ShownFinding> findings = new ArrayList<>(view.findings());
        // the most severe findings come first
        drawn.findings()
                .forEach(finding -> findings.add(
                        finding.severity() == FindingSeverity.INFORMS ? findings.size() : 0, ShownFinding.of(finding)));
        List<DrawnRow> rows = drawn.rows().stream()
                .filter(row -> row.mark() != RowMark.NONE
                        || !drawn.idle().contains(row.details().path()))
                .toList();
        return view.with(view.steps().isEmpty() ? numbered(rows) : around(view.steps(), rows, later), findings);
    }

    /** Inserts rows that are no steps of the run's own diagram, and so get no number. */
    static PlanView insert(PlanView view, int index, List<DrawnRow> rows) {
        List<PlanRow> steps = new ArrayList<>(view.steps());
        steps.addAll(index, rows.stream().map(row -> row(row, null, false)).toList());
        return view.with(steps, view.findings());
    }

    /** Only a step that is still to come gets a number. */
    private static List<PlanRow> numbered(List<DrawnRow> rows) {
        List<PlanRow> steps = new ArrayList<>();
        int number = 0;
        for (DrawnRow row : rows) {
            if (row.willRun()) {
                number++;
            }
            steps.add(row(row, row.willRun() ? number : null, false));
        }
        return steps;
    }

    /** A stack's rows are not tied to tasks of the diagram, so a drawn step names its predecessor instead. */
    private static List<PlanRow> around(List<PlanRow> ofStack, List<DrawnRow> rows, int later) {
        List<PlanRow> past = new ArrayList<>();
        int reboot = ofStack.size() - later;
        List<PlanRow> toCome = new ArrayList<>(ofStack.subList(0, reboot));
        List<PlanRow> last = new ArrayList<>();
        for (DrawnRow row : rows) {
            // the hooks enclose all that the stack does
            List<PlanRow> part =
                    switch (row.permit() == null ? "" : row.permit().step().command()) {
                        case RebootSettings.BEFORE_HOOK -> past;
                        case RebootSettings.AFTER_HOOK -> last;
                        default -> row.status() == RowStatus.TO_COME ? toCome : past;
                    };
            part.add(row(row, null, true));
        }
        toCome.addAll(ofStack.subList(reboot, ofStack.size()));
        return Stream.of(past, toCome, last).flatMap(List::stream).toList();
    }

    private static PlanRow row(DrawnRow row, @Nullable Integer order, boolean withPlace) {
        DrawnStep step = new DrawnStep(
                row.step(),
                purpose(row.details().part()),
                row.shownLine(),
                row.nodes(),
                row.pace(),
                ExpressionWords.labels(row.when()),
                ExpressionWords.loop(row.details().repeat()),
                row.details().parallel(),
                withPlace ? row.after() : "",
                settings(row),
                row.status().label(),
                row.forceful(),
                row.mark().label(),
                row.review().difference(),
                script(row));
        return new PlanRow(order, row.where(), null, row.description(withPlace), row.kind(), step);
    }

    /** A label may say anything, so the condition itself stands beside the command. */
    private static List<String> settings(DrawnRow row) {
        String condition = ExpressionWords.condition(row.when());
        return condition.equals(ExpressionWords.labels(row.when()))
                ? row.details().settings()
                : Stream.concat(row.details().settings().stream(), Stream.of("only if: " + condition))
                        .toList();
    }

    private static @Nullable PlannedScript script(DrawnRow row) {
        PlannedScript script = row.details().script();
        return script != null && row.mark() == RowMark.REMOVED ? script.withoutFiles() : script;
    }

    private static String purpose(DrawnRow.Part part) {
        return switch (part) {
            case COMMAND -> "";
            case BEFORE -> "before each node";
            case AFTER -> "after each node, until it exits 0";
            case RUNNING -> "whether it runs";
        };
    }
}
