package io.quiesce.openvstorage.steps;

import io.quiesce.steps.FormRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Collects the steps of a plan for its form. Steps that happen together share a number. */
final class PlanTable {

    private final List<PlanTableRow> rows = new ArrayList<>();
    private int number = 1;

    record PlanTableRow(int order, String node, String role, String what) {}

    void add(String node, @Nullable String role, String what) {
        rows.add(new PlanTableRow(number, node, Objects.requireNonNullElse(role, ""), what));
    }

    /** Does nothing while the current number has no step, so the numbers have no gaps. */
    void nextNumber() {
        if (!rows.isEmpty()) {
            number = rows.get(rows.size() - 1).order() + 1;
        }
    }

    List<PlanTableRow> rows() {
        return FormRows.first(rows);
    }
}
