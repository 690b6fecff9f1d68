package io.quiesce.run.finalcheck;

import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.core.facts.OpenChange;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Judges the differences that a run finds when it makes its plan, before it has changed anything. Pure. */
public final class EarlierDifferences {

    public static final String NOT_BY_QUIESCE = "off, not by Quiesce";

    private EarlierDifferences() {}

    /**
     * Returns what was in service in the earlier snapshot, and is not now. A check of the whole cluster is left out:
     * the plan has its own, which waits for what passes.
     *
     * @param scope the nodes that the later snapshot covers
     * @param onlyNoted the objects of checks that are no loss
     */
    public static List<Compared> losses(
            Snapshot earlier, Snapshot now, Set<String> scope, Intent intent, Set<String> onlyNoted) {
        return new SnapshotComparison(earlier, now, scope, List.of(), intent, onlyNoted)
                .rows().stream()
                        .filter(row ->
                                row.verdict() == Verdict.lost && !now.alarms().contains(row))
                        .filter(row -> !row.kind().equals(SnapshotComparison.CHECK)
                                || !row.node().isEmpty())
                        .toList();
    }

    /**
     * Returns the services that somebody else has stopped or deleted since a run took its nodes out of service: their
     * nodes are up, and that run has neither stopped nor moved them.
     *
     * @param origin the run that is being undone
     * @param open what runs have changed and not put back
     */
    public static List<Compared> stoppedByOthers(FinalCheckRecord origin, Snapshot now, List<OpenChange> open) {
        Snapshot before = origin.before();
        if (before == null) {
            return List.of();
        }
        Set<String> untouched = new HashSet<>(now.hosts());
        origin.nodes().forEach(untouched::remove);
        Set<String> touched = new HashSet<>();
        open.forEach(change -> touched.add(change.name()));
        Stream.ofNullable(origin.result())
                .flatMap(result -> result.rows().stream())
                .filter(row -> row.verdict() != Verdict.same)
                .forEach(row -> touched.add(row.name()));
        return losses(before, now, untouched, Intent.NONE, Set.of()).stream()
                .filter(row -> !touched.contains(row.name()))
                .filter(row -> !row.node().isEmpty() || untouched.containsAll(nodesOf(row, before)))
                .map(EarlierDifferences::asNote)
                .toList();
    }

    private static List<String> nodesOf(Compared row, Snapshot before) {
        return before.find(row.kind())
                .map(Services::nodesByName)
                .orElse(Map.of())
                .getOrDefault(row.name(), List.of());
    }

    /** Keeps the name of the loss for the plan, but not its advice: its owner may have retired the thing. */
    public static Compared asNote(Compared row) {
        return new Compared(
                row.kind(), row.name(), row.node(), row.before(), row.after(), Verdict.noted, row.problem(), "");
    }

    /** Returns the row as it is, unless it is a loss that is known not to be the run's. */
    public static Compared excused(Compared row, List<Compared> known) {
        return known.stream()
                .filter(earlier ->
                        row.verdict() == Verdict.lost && !earlier.verdict().warns() && isSame(earlier, row))
                .findFirst()
                .map(earlier -> Compared.withoutWarning(
                        row.kind(),
                        row.name(),
                        row.node(),
                        row.before(),
                        earlier.verdict() == Verdict.noted ? NOT_BY_QUIESCE : row.after(),
                        earlier.verdict()))
                .orElse(row);
    }

    public static boolean isSame(Compared one, Compared other) {
        return one.kind().equals(other.kind())
                && one.name().equals(other.name())
                && one.node().equals(other.node())
                && one.after().equals(other.after());
    }
}
