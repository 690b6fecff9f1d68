package io.quiesce.steps.planning;

import io.quiesce.core.facts.Finding;
import io.quiesce.run.plan.DrawnPlan;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.RowMark;
import io.quiesce.runbooks.deploy.DiagramCode;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells the approver how the plan differs from that of the shipped diagrams. Pure. */
public final class ShippedDifferences {

    private static final int UNMATCHED = -1;
    private static final Pattern LABEL_IN_GAP = Pattern.compile("(" + DrawnPlan.GAP + "\\w+), from '[^›]*›");

    private ShippedDifferences() {}

    /** Marks the rows, and inserts each removed row behind the one that it follows in the shipped plan. */
    public static List<DrawnRow> marked(List<DrawnRow> rows, List<DrawnRow> shipped) {
        int[] original = new int[rows.size()];
        Arrays.fill(original, UNMATCHED);
        match(
                rows,
                shipped,
                original,
                row -> List.of(row.details().path(), row.details().part()));
        // a step that was deleted and drawn again has a new id
        match(rows, shipped, original, row -> List.of(row.kind(), row.details().part(), row.what()));
        Set<Integer> matched = Arrays.stream(original).boxed().collect(Collectors.toSet());
        Set<Integer> inOrder = inOrder(original);
        List<DrawnRow> marked = new ArrayList<>(removedFrom(0, shipped, matched));
        for (int i = 0; i < rows.size(); i++) {
            if (original[i] == UNMATCHED) {
                marked.add(rows.get(i).marked(RowMark.ADDED, ""));
            } else {
                marked.add(compared(rows.get(i), shipped.get(original[i]), !inOrder.contains(i)));
                marked.addAll(removedFrom(original[i] + 1, shipped, matched));
            }
        }
        return marked;
    }

    /** Gives each unmatched row the index of the first unmatched shipped row with the same key. */
    private static void match(
            List<DrawnRow> rows, List<DrawnRow> shipped, int[] original, Function<DrawnRow, Object> key) {
        Set<Integer> taken = Arrays.stream(original).boxed().collect(Collectors.toSet());
        Map<Object, Deque<Integer>> free = new HashMap<>();
        for (int i = 0; i < shipped.size(); i++) {
            if (!taken.contains(i)) {
                free.computeIfAbsent(key.apply(shipped.get(i)), any -> new ArrayDeque<>())
                        .add(i);
            }
        }
        for (int i = 0; i < rows.size(); i++) {
            Deque<Integer> candidates = free.get(key.apply(rows.get(i)));
            if (original[i] == UNMATCHED && candidates != null && !candidates.isEmpty()) {
                original[i] = candidates.remove();
            }
        }
    }

    /** Returns the largest set of rows that keep their shipped order: a longest increasing subsequence. */
    private static Set<Integer> inOrder(int[] original) {
        TreeMap<Integer, Integer> tails = new TreeMap<>();
        int[] previous = new int[original.length];
        for (int i = 0; i < original.length; i++) {
            if (original[i] != UNMATCHED) {
                Map.Entry<Integer, Integer> lower = tails.lowerEntry(original[i]);
                previous[i] = lower == null ? UNMATCHED : lower.getValue();
                tails.tailMap(original[i], false).pollFirstEntry();
                tails.put(original[i], i);
            }
        }
        Set<Integer> rows = new HashSet<>();
        for (int i = tails.isEmpty() ? UNMATCHED : tails.lastEntry().getValue(); i != UNMATCHED; i = previous[i]) {
            rows.add(i);
        }
        return rows;
    }

    private static List<DrawnRow> removedFrom(int first, List<DrawnRow> shipped, Set<Integer> matched) {
        List<DrawnRow> removed = new ArrayList<>();
        for (int i = first; i < shipped.size() && !matched.contains(i); i++) {
            removed.add(shipped.get(i).marked(RowMark.REMOVED, ""));
        }
        return removed;
    }

    /** Removes step labels from unresolved placeholders, so that renaming the supplying step is not a difference. */
    private static String withoutLabels(DrawnRow row) {
        return LABEL_IN_GAP.matcher(row.command()).replaceAll("$1");
    }

    private static DrawnRow compared(DrawnRow row, DrawnRow shipped, boolean isMoved) {
        List<String> differences = new ArrayList<>();
        if (isMoved) {
            differences.add(shipped.after().isEmpty() ? "as the first step" : "after '%s'".formatted(shipped.after()));
        }
        if (!row.where().equals(shipped.where())) {
            differences.add("on " + shipped.where());
        }
        if (!withoutLabels(row).equals(withoutLabels(shipped))) {
            differences.add("as: " + shipped.command());
        } else if (!row.scriptDigest().equals(shipped.scriptDigest())) {
            differences.add("with a different script");
        }
        return differences.isEmpty() ? row : row.marked(RowMark.CHANGED, "shipped " + String.join(", ", differences));
    }

    /**
     * Also covers what has no row, such as questions, timers and the steps of a stack. It is a note and not a warning,
     * because an approval in advance covers only plans with notes: an edited runbook must still run in a power failure.
     */
    public static Finding finding(DiagramDifference difference) {
        return Finding.informs(
                difference.process(),
                DiagramCode.DIFFERS_FROM_SHIPPED,
                difference.removed(),
                difference.changed(),
                difference.added(),
                difference.rerouted());
    }
}
