package io.quiesce.runbooks.rules.drawn;

import io.quiesce.runbooks.rules.drawn.FlowGraph.Edge;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;

/**
 * The branches that a run must take to reach a node of its scope. Immutable.
 *
 * @param paths the alternatives; each maps a branching node to the edges of which the run takes one
 * @param alsoDependsOn the branching nodes that were dropped from the paths because there were too many
 */
record BranchCondition(List<Map<FlowNode, Set<Edge>>> paths, Set<FlowNode> alsoDependsOn) {

    static final BranchCondition ALWAYS = new BranchCondition(List.of(Map.of()), Set.of());

    private static final int MAX_PATHS = 6;

    BranchCondition and(Edge edge) {
        List<Map<FlowNode, Set<Edge>>> longer = new ArrayList<>();
        for (Map<FlowNode, Set<Edge>> path : paths) {
            Map<FlowNode, Set<Edge>> copy = new LinkedHashMap<>(path);
            copy.put(edge.from(), Set.of(edge));
            longer.add(copy);
        }
        return new BranchCondition(longer, alsoDependsOn);
    }

    /** @param isEveryBranch whether a run that reaches the source of these edges always takes one of them */
    BranchCondition or(BranchCondition other, Predicate<Set<Edge>> isEveryBranch) {
        List<Map<FlowNode, Set<Edge>>> all = new ArrayList<>(paths);
        other.paths.forEach(path -> add(all, path, isEveryBranch));
        Set<FlowNode> dropped = new LinkedHashSet<>(alsoDependsOn);
        dropped.addAll(other.alsoDependsOn);
        if (all.size() <= MAX_PATHS) {
            return new BranchCondition(all, dropped);
        }
        Map<FlowNode, Set<Edge>> common = new LinkedHashMap<>(all.get(0));
        all.forEach(path -> common.entrySet().retainAll(path.entrySet()));
        all.forEach(path -> dropped.addAll(path.keySet()));
        dropped.removeAll(common.keySet());
        return new BranchCondition(List.of(common), dropped);
    }

    private static void add(
            List<Map<FlowNode, Set<Edge>>> paths, Map<FlowNode, Set<Edge>> path, Predicate<Set<Edge>> isEveryBranch) {
        if (paths.stream().anyMatch(known -> includes(known, path))) {
            return;
        }
        paths.removeIf(known -> includes(path, known));
        for (int i = 0; i < paths.size(); i++) {
            Optional<Map<FlowNode, Set<Edge>>> merged = merged(paths.get(i), path, isEveryBranch);
            if (merged.isPresent()) {
                paths.remove(i);
                add(paths, merged.get(), isEveryBranch);
                return;
            }
        }
        paths.add(path);
    }

    private static boolean includes(Map<FlowNode, Set<Edge>> wide, Map<FlowNode, Set<Edge>> narrow) {
        return wide.entrySet().stream()
                .allMatch(branch -> narrow.containsKey(branch.getKey())
                        && branch.getValue().containsAll(narrow.get(branch.getKey())));
    }

    /** Merges two paths that differ at one branching node only. */
    private static Optional<Map<FlowNode, Set<Edge>>> merged(
            Map<FlowNode, Set<Edge>> one, Map<FlowNode, Set<Edge>> other, Predicate<Set<Edge>> isEveryBranch) {
        List<FlowNode> different = one.keySet().stream()
                .filter(node -> !one.getOrDefault(node, Set.of()).equals(other.get(node)))
                .toList();
        if (different.size() != 1 || !one.keySet().equals(other.keySet())) {
            return Optional.empty();
        }
        FlowNode node = different.get(0);
        Set<Edge> edges = new LinkedHashSet<>(one.getOrDefault(node, Set.of()));
        edges.addAll(other.getOrDefault(node, Set.of()));
        Map<FlowNode, Set<Edge>> merged = new LinkedHashMap<>(one);
        merged.compute(node, (key, before) -> isEveryBranch.test(edges) ? null : edges);
        return Optional.of(merged);
    }

    /** Whether every path takes an edge of this kind. */
    boolean needs(Predicate<Edge> kind) {
        return paths.stream()
                .allMatch(path ->
                        path.values().stream().anyMatch(edges -> edges.stream().allMatch(kind)));
    }

    /** Returns the conditions that must all hold; none if the node is always reached. */
    List<String> texts(Function<Edge, String> label) {
        List<List<String>> alternatives = paths.stream()
                .map(path -> path.values().stream()
                        .map(edges -> edges.stream().map(label).collect(Collectors.joining(" or ")))
                        .toList())
                .toList();
        Stream<String> known = alternatives.size() == 1
                ? alternatives.get(0).stream()
                : Stream.of(alternatives.stream()
                        .map(path -> "(" + String.join("; ", path) + ")")
                        .collect(Collectors.joining(" or ")));
        String others = alsoDependsOn.stream().map(FlowLabels::name).collect(Collectors.joining("', '"));
        return Stream.concat(
                        known,
                        others.isEmpty()
                                ? Stream.empty()
                                : Stream.of("the branches at '%s' lead here".formatted(others)))
                .toList();
    }
}
