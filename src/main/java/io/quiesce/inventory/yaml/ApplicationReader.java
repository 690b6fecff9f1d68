package io.quiesce.inventory.yaml;

import io.quiesce.core.command.FilledLine;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the applications of one cluster, resolves their nodes, and fills the cluster's facts into their lines. */
final class ApplicationReader {

    private static final String EXPECTED_NODES = "a list of at least one name or role of this cluster's nodes";

    private final Map<String, List<String>> facts;
    private final Map<String, Set<String>> nodesByWord = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();

    ApplicationReader(List<Node> nodes, Map<String, List<String>> facts) {
        this.facts = facts;
        for (Node node : nodes) {
            add(node.name(), node);
            node.roles().forEach(role -> add(role.word(), node));
        }
    }

    private void add(String word, Node node) {
        nodesByWord.computeIfAbsent(word, any -> new HashSet<>()).add(node.name());
    }

    Application read(YamlValue at) {
        Fields fields = at.fields("name", "running", "halt", "start", "nodes", "timeout");
        return new Application(
                InventoryReader.name(fields, "application", names),
                line(fields, "running"),
                line(fields, "halt"),
                line(fields, "start"),
                fields.requireIfPresent("nodes", EXPECTED_NODES).map(this::nodes),
                fields.readOptional("timeout", Grammar.DURATION, Grammar::duration));
    }

    private String line(Fields fields, String key) {
        return fields.require(key, Application.EXPECTED_LINE)
                .flatMap(at -> line(at, facts))
                .orElse(InventoryReader.UNREAD);
    }

    /** Reads a command line and fills the facts in; empty after a fault. */
    static Optional<String> line(YamlValue at, Map<String, List<String>> facts) {
        return at.text(Application.EXPECTED_LINE, Application::isLine).flatMap(line -> filled(at, line, facts));
    }

    private static Optional<String> filled(YamlValue at, String line, Map<String, List<String>> facts) {
        try {
            String filled = FilledLine.of(line).fill(facts);
            if (Application.isLine(filled)) {
                return Optional.of(filled);
            }
            at.reportFault("placeholders whose facts are on one line");
        } catch (IllegalArgumentException unusable) {
            at.reportFault("placeholders that the cluster's facts can fill: " + unusable.getMessage());
        }
        return Optional.empty();
    }

    private Set<String> nodes(YamlValue at) {
        Set<String> nodes = new HashSet<>();
        for (YamlValue item : at.oneOrMore(EXPECTED_NODES)) {
            item.read("a name or role of this cluster's nodes", word -> Optional.ofNullable(nodesByWord.get(word)))
                    .ifPresent(nodes::addAll);
        }
        return nodes;
    }
}
