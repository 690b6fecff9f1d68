package io.quiesce.steps.preflight;

import io.quiesce.run.plan.PlannedLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The command lines that the inventory gives to the nodes of one row of a plan. Pure. */
final class InventoryLines {

    private InventoryLines() {}

    /** Returns each line once, with the nodes that have it. */
    static List<PlannedLine> groupByLine(List<String> nodes, Function<String, Optional<String>> lineOf) {
        Map<String, List<String>> nodesByLine = new LinkedHashMap<>();
        nodes.forEach(node -> lineOf.apply(node)
                .ifPresent(line -> nodesByLine
                        .computeIfAbsent(line, any -> new ArrayList<>())
                        .add(node)));
        return nodesByLine.entrySet().stream()
                .map(line -> PlannedLine.withoutGaps(line.getValue(), line.getKey()))
                .toList();
    }

    /** Returns the line alone if all nodes have the same, else each line with its nodes. */
    static String text(List<PlannedLine> lines, List<String> all) {
        return lines.stream()
                .map(line -> line.nodes().size() == all.size()
                        ? line.texts().get(0)
                        : "on %s (%s)"
                                .formatted(
                                        String.join(", ", line.nodes()),
                                        line.texts().get(0)))
                .collect(Collectors.joining(", "));
    }
}
