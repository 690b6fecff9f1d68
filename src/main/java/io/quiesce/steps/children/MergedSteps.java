package io.quiesce.steps.children;

import io.quiesce.run.plan.DrawnStep;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlannedScript;
import io.quiesce.run.series.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Merges the steps of a series' child plans into one list. Steps that differ only in the child's own nodes are listed
 * once. A step that only some children have keeps its position, and names their turns. Pure.
 */
final class MergedSteps {

    /** Stands for the nodes of the turn. */
    static final String OWN = "‹node›";

    static final String EACH = "each node";

    private MergedSteps() {}

    /** @param repetition distinguishes identical steps in one child plan, counted from 1 */
    private record Key(PlanRow row, int repetition) {}

    /** A step in a linked list, into which later children insert their own. */
    private static final class Entry {

        private final List<String> turns = new ArrayList<>();
        private @Nullable PlanRow row;
        private @Nullable Entry next;
    }

    static List<PlanRow> merge(List<ChildPlan> children) {
        if (children.size() < 2) {
            return children.stream().flatMap(child -> child.steps().stream()).toList();
        }
        Set<PlanRow> constantRows = inAll(children, MergedSteps::unnumbered);
        Set<String> constantTexts = inAll(children, MergedSteps::text);
        Entry head = new Entry();
        Map<Key, Entry> entries = new HashMap<>();
        for (ChildPlan child : children) {
            Map<PlanRow, Integer> seen = new HashMap<>();
            UnaryOperator<String> withoutOwn = withoutNames(child.turn().nodes());
            Entry previous = head;
            for (PlanRow step : child.steps()) {
                PlanRow row = constantRows.contains(unnumbered(step))
                        ? unnumbered(step)
                        : general(
                                step,
                                child.turn(),
                                constantTexts.contains(text(step)) ? UnaryOperator.identity() : withoutOwn);
                Entry before = previous;
                previous = entries.computeIfAbsent(
                        new Key(row, seen.merge(row, 1, Integer::sum)), key -> insert(row, before));
                previous.turns.add(child.turn().name());
            }
        }
        return rows(head, children.size());
    }

    private static String text(PlanRow row) {
        return row.what() + row.command();
    }

    private static <T> Set<T> inAll(List<ChildPlan> children, Function<PlanRow, T> part) {
        Set<T> common = children.get(0).steps().stream().map(part).collect(Collectors.toCollection(HashSet::new));
        children.forEach(
                child -> common.retainAll(child.steps().stream().map(part).collect(Collectors.toSet())));
        return common;
    }

    private static Entry insert(PlanRow row, Entry before) {
        Entry entry = new Entry();
        entry.row = row;
        entry.next = before.next;
        before.next = entry;
        return entry;
    }

    private static List<PlanRow> rows(Entry head, int turns) {
        List<PlanRow> rows = new ArrayList<>();
        int number = 0;
        for (Entry entry = head; entry != null; entry = entry.next) {
            PlanRow row = entry.row;
            if (row != null) {
                String only = entry.turns.size() == turns ? "" : String.join(", ", entry.turns) + " only";
                PlanRow placed = placed(row, only);
                Integer order = row.order() == null ? null : Integer.valueOf(++number);
                rows.add(placed.placedAt(order));
            }
        }
        return rows;
    }

    /** @param only names the turns that have the step; empty if all do */
    private static PlanRow placed(PlanRow row, String only) {
        if (row.node().startsWith(OWN)) {
            String place = only.isEmpty() ? EACH : only;
            return with(row, row.node().replace(OWN, place), List.of(place), UnaryOperator.identity());
        }
        String place = "%s (for %s)".formatted(row.node(), only);
        return only.isEmpty() ? row : with(row, place, List.of(place), UnaryOperator.identity());
    }

    private static PlanRow general(PlanRow row, Turn turn, UnaryOperator<String> text) {
        DrawnStep drawn = row.drawn();
        List<String> nodes = drawn == null ? List.of(row.node()) : drawn.nodes();
        if (!Set.copyOf(nodes).equals(Set.copyOf(turn.nodes()))) {
            return with(unnumbered(row), row.node(), nodes, text);
        }
        String pace = drawn == null || drawn.pace().isEmpty() ? "" : ", " + drawn.pace();
        return with(unnumbered(row), OWN + pace, List.of(OWN), text);
    }

    /** Keeps only whether the step has a number. */
    private static PlanRow unnumbered(PlanRow row) {
        Integer order = row.order() == null ? null : Integer.valueOf(0);
        return row.placedAt(order);
    }

    /** Returns a function that replaces whole node names with {@link #OWN}. A list of names is replaced as one. */
    private static UnaryOperator<String> withoutNames(List<String> nodes) {
        String name = nodes.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?:", ")(?![\\w-]|\\.\\w)"));
        Pattern names = Pattern.compile("(?<![\\w.-])%s(?:(?:, ?| )%s)*".formatted(name, name));
        return text -> names.matcher(text).replaceAll(OWN);
    }

    private static PlanRow with(PlanRow row, String node, List<String> nodes, UnaryOperator<String> text) {
        DrawnStep drawn = row.drawn();
        String command = row.command();
        return new PlanRow(
                row.order(),
                node,
                row.role(),
                text.apply(row.what()),
                row.kind(),
                drawn == null ? null : with(drawn, nodes, text),
                command == null ? null : text.apply(command),
                null,
                row.summary(),
                row.irreversible());
    }

    static DrawnStep with(DrawnStep step, List<String> nodes, UnaryOperator<String> text) {
        PlannedScript script = step.script();
        return new DrawnStep(
                step.name(),
                step.purpose(),
                text.apply(step.command()),
                nodes,
                step.pace(),
                step.when(),
                step.repeats(),
                step.parallel(),
                step.after(),
                step.settings().stream().map(text).toList(),
                step.status(),
                step.forceful(),
                step.mark(),
                text.apply(step.shipped()),
                script == null
                        ? null
                        : new PlannedScript(
                                script.name(),
                                script.sentence(),
                                text.apply(script.arguments()),
                                script.files(),
                                script.sha256()));
    }
}
