package io.quiesce.steps.planning;

import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.DrawnStep;
import io.quiesce.run.plan.ExpressionWords;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.plan.PlannedScript;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.plan.ShownFinding;
import io.quiesce.run.plan.StepPosition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds the steps and findings of the diagram to the view of a stack's plan. Pure. */
final class DrawnPlanView {

    private DrawnPlanView() {}

    static PlanView addTo(PlanView view, DrawnPlan drawn) {
        List<ShownFinding> findings = new ArrayList<>(view.findings());
        // the most severe findings come first
        drawn.findings()
                .forEach(finding -> findings.add(
                        finding.severity() == FindingSeverity.INFORMS ? findings.size() : 0, ShownFinding.of(finding)));
        List<DrawnRow> rows = drawn.rows().stream()
                .filter(row -> row.mark() != RowMark.NONE
                        || !drawn.idle().contains(row.details().path()))
                .toList();
        return view.with(numbered(inExecutionOrder(view.steps(), rows, drawn.sequence())), findings);
    }

    /** Inserts rows that are no steps of the run's own diagram, and so get no number. */
    static PlanView insert(PlanView view, int index, List<DrawnRow> rows) {
        List<PlanRow> steps = new ArrayList<>(view.steps());
        steps.addAll(index, rows.stream().map(row -> row(row, null)).toList());
        return view.with(steps, view.findings());
    }

    /** A row with the index of its task in the diagram's sequence. */
    private record PositionedRow(int position, PlanRow row) {}

    /**
     * Sorts all rows by the position of their task in the diagram. A row without such a task, for example a removed
     * one, stays after its predecessor.
     */
    private static List<PlanRow> inExecutionOrder(
            List<PlanRow> ofStack, List<DrawnRow> drawn, List<StepPosition> sequence) {
        List<PositionedRow> rows = new ArrayList<>();
        Map<List<String>, Integer> byPath = new HashMap<>();
        IntStream.range(0, sequence.size())
                .forEach(index -> byPath.put(sequence.get(index).path(), index));
        int position = 0;
        for (PlanRow row : thatCanRun(ofStack, sequence)) {
            position = find(row.step(), sequence, position);
            rows.add(new PositionedRow(position, row));
        }
        position = 0;
        for (DrawnRow row : drawn) {
            if (row.mark() != RowMark.REMOVED) {
                position = byPath.getOrDefault(row.details().path(), position);
            }
            rows.add(new PositionedRow(position, row(row, row.willRun() ? 0 : null)));
        }
        return rows.stream()
                .sorted(Comparator.comparingInt(PositionedRow::position))
                .map(PositionedRow::row)
                .toList();
    }

    /** Drops the rows whose step no arrow leads to. A row that names no step belongs to the one before it. */
    private static List<PlanRow> thatCanRun(List<PlanRow> ofStack, List<StepPosition> sequence) {
        Set<String> drawn = sequence.stream().map(StepPosition::step).collect(Collectors.toSet());
        List<PlanRow> rows = new ArrayList<>();
        boolean canRun = true;
        for (PlanRow row : ofStack) {
            String step = row.step();
            if (step != null) {
                // a task whose group is known only at run time may serve any group
                canRun = drawn.contains(step) || drawn.contains(step.split(":", 2)[0]);
            }
            if (canRun) {
                rows.add(row);
            }
        }
        return rows;
    }

    /** Searches forward first, because a step can occur twice. It wraps around for a step that an editor moved up. */
    private static int find(@Nullable String step, List<StepPosition> sequence, int from) {
        return IntStream.range(from, from + sequence.size())
                .map(index -> index % sequence.size())
                .filter(index -> !sequence.get(index).exceptional()
                        && sequence.get(index).step().equals(step))
                .findFirst()
                .orElse(from);
    }

    /** Numbers the steps that have yet to run. Rows of the stack that shared a number still share one. */
    private static List<PlanRow> numbered(List<PlanRow> rows) {
        List<PlanRow> steps = new ArrayList<>();
        int number = 0;
        Integer previous = null;
        for (PlanRow row : rows) {
            Integer order = row.order();
            if (order != null && (row.drawn() != null || !order.equals(previous))) {
                number++;
            }
            previous = order;
            steps.add(row.placedAt(order == null ? null : number));
        }
        return steps;
    }

    private static PlanRow row(DrawnRow row, @Nullable Integer order) {
        DrawnStep step = new DrawnStep(
                row.step(),
                purpose(row.details().part()),
                row.shownLine(),
                row.nodes(),
                row.pace(),
                ExpressionWords.labels(row.when()),
                ExpressionWords.loop(row.details().repeat()),
                row.details().parallel(),
                "",
                settings(row),
                row.status().label(),
                row.forceful(),
                row.mark().label(),
                row.review().difference(),
                script(row));
        return new PlanRow(order, row.where(), null, row.description(), row.kind(), step);
    }

    /** Adds the branch condition to the settings shown, because a branch's label need not match its expression. */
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
