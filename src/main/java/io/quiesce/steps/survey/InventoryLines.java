package io.quiesce.steps.survey;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Words the command lines that the inventory gives to the nodes of one row of a plan. Pure. */
final class InventoryLines {

    private InventoryLines() {}

    /** Returns the line alone if all nodes have the same, else each line with its nodes; empty if no node has one. */
    static String of(List<String> nodes, Function<String, Optional<String>> lineOf) {
        Map<String, List<String>> nodesByLine = new LinkedHashMap<>();
        nodes.forEach(node -> lineOf.apply(node).ifPresent(line -> nodesByLine
                .computeIfAbsent(line, any -> new ArrayList<>())
                .add(node)));
        return nodesByLine.entrySet().stream()
                .map(line -> line.getValue().size() == nodes.size()
                        ? line.getKey()
                        : "on %s (%s)".formatted(String.join(", ", line.getValue()), line.getKey()))
                .collect(Collectors.joining(", "));
    }
}
