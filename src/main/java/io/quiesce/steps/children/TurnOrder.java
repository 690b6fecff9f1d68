package io.quiesce.steps.children;

import io.quiesce.inventory.Node;
import io.quiesce.run.series.Turn;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Groups nodes into turns, and puts those in order. Pure. */
final class TurnOrder {

    private TurnOrder() {}

    /**
     * Groups the nodes into turns in their given order, and moves turns with a node of {@code last} to the end. A batch
     * takes the position of its first node.
     *
     * @param batchBy the inventory fact to group by, such as the rack; every node must have exactly one value for it
     * @param last why a node goes last, by its name
     */
    static List<Turn> arrange(List<Node> nodes, Optional<String> batchBy, Map<String, String> last) {
        Map<String, List<String>> byName = nodes.stream()
                .collect(Collectors.groupingBy(
                        node -> batchBy.map(
                                        fact -> fact + " " + values(node, fact).get(0))
                                .orElse(node.name()),
                        LinkedHashMap::new,
                        Collectors.mapping(Node::name, Collectors.toList())));
        return byName.entrySet().stream()
                .map(turn -> new Turn(turn.getKey(), turn.getValue(), remark(turn.getValue(), last)))
                .sorted(Comparator.comparing(turn -> turn.nodes().stream().anyMatch(last::containsKey)))
                .toList();
    }

    /** Whether the node has no single value for the fact, and so cannot be assigned to a batch. */
    static boolean lacks(Node node, String fact) {
        return values(node, fact).size() != 1;
    }

    private static List<String> values(Node node, String fact) {
        return node.facts().getOrDefault(fact, List.of());
    }

    private static String remark(List<String> nodes, Map<String, String> last) {
        return nodes.stream()
                .map(node -> last.getOrDefault(node, ""))
                .filter(why -> !why.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }
}
