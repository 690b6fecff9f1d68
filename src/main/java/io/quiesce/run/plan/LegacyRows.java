package io.quiesce.run.plan;

import io.quiesce.core.basics.Excerpt;
import io.quiesce.core.facts.StepKind;
import io.quiesce.run.plan.DrawnRow.Part;
import java.util.List;
import java.util.stream.Collectors;

/** Converts plan rows to the format of earlier releases, so that runs planned by those can continue. Pure. */
public final class LegacyRows {

    private static final int MAX_CHECK_LENGTH = 60;

    private LegacyRows() {}

    /**
     * Converts the rows of one step. A change becomes one row with excerpts of its checks; other steps get no row.
     *
     * @param rows the rows of one step; returns one row for a change, with the start of its checks, and else none
     */
    public static List<DrawnRow> convert(List<DrawnRow> rows) {
        String checks = check(rows, Part.BEFORE, ", if ") + check(rows, Part.AFTER, ", then wait until ");
        return rows.stream()
                .filter(row -> row.kind() == StepKind.change)
                .map(row -> new DrawnRow(
                        row.element(), row.step(), row.nodes(), row.atOnce(), line(row) + checks, "", false, ""))
                .toList();
    }

    /**
     * Whether the current rows have exactly the changes that an earlier release stored, and none of them differs from
     * the shipped diagram.
     */
    public static boolean areSame(List<DrawnRow> released, List<DrawnRow> today) {
        List<DrawnRow> changes =
                today.stream()
                        .collect(Collectors.groupingBy(row -> row.details().path()))
                        .values()
                        .stream()
                        .flatMap(ofStep -> convert(ofStep).stream())
                        .toList();
        return today.stream().allMatch(row -> row.mark() == RowMark.NONE)
                && changes.stream().allMatch(row -> released.stream().anyMatch(listed -> listed.covers(row)))
                && released.stream().allMatch(listed -> changes.stream().anyMatch(listed::covers));
    }

    private static String line(DrawnRow row) {
        return row.what().startsWith(DrawnRow.START_APPLICATIONS) ? DrawnRow.START_APPLICATIONS : row.what();
    }

    private static String check(List<DrawnRow> rows, Part part, String lead) {
        return rows.stream()
                .filter(row -> row.details().part() == part)
                .findFirst()
                .map(row -> "%s'%s' exits 0".formatted(lead, Excerpt.truncate(row.what(), MAX_CHECK_LENGTH)))
                .orElse("");
    }
}
