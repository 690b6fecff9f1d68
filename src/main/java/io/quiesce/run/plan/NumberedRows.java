package io.quiesce.run.plan;

import io.quiesce.core.facts.StepKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the rows of a plan in which steps that happen together share a number. Not thread-safe. */
public final class NumberedRows {

    private final List<PlanRow> rows = new ArrayList<>();
    private int number = 1;
    private boolean isNumberUsed;
    private @Nullable String step;

    /** Starts the next number, and names the {@link StepPosition#step} that does the following rows. */
    public void nextStep(String name) {
        nextNumber();
        step = name;
    }

    public void add(String node, @Nullable String role, StepKind kind, String what) {
        add(node, role, kind, what, null);
    }

    public void add(String node, @Nullable String role, StepKind kind, String what, @Nullable String command) {
        rows.add(new PlanRow(
                number, node, Objects.requireNonNullElse(role, ""), what, kind, null, command, step, null, false));
        isNumberUsed = true;
    }

    /** Says in one sentence what the rows with the current number do. Neighbours with the same sentence become one row. */
    public void summarize(String summary) {
        rows.replaceAll(row -> Integer.valueOf(number).equals(row.order()) ? row.withSummary(summary) : row);
    }

    /** Does nothing while the current number has no step, so the numbers have no gaps. */
    public void nextNumber() {
        if (isNumberUsed) {
            number++;
            isNumberUsed = false;
        }
    }

    public List<PlanRow> rows() {
        return List.copyOf(rows);
    }
}
