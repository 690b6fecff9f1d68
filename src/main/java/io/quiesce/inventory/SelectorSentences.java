package io.quiesce.inventory;

import io.quiesce.inventory.NodeSelector.NodeSelection.BadSelector;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the error messages of {@link NodeSelector}. */
final class SelectorSentences {

    private static final String EXPECTED =
            "expected '%s', '%s' (the run's target node), a role such as master, or several roles and names separated by commas"
                    .formatted(NodeSelector.ALL, NodeSelector.NODE);

    private SelectorSentences() {}

    static BadSelector blank() {
        return new BadSelector("No nodes are given, %s.".formatted(EXPECTED));
    }

    static BadSelector missingName(String text) {
        return new BadSelector("A name is missing between the commas of '%s', %s.".formatted(text, EXPECTED));
    }

    static BadSelector ambiguous(String word, Cluster cluster) {
        return new BadSelector(
                "'%1$s' is both a selector and the name of a node in the cluster '%2$s'. Rename the node in the inventory, or write '%1$s,%1$s' to select only that node."
                        .formatted(word, cluster.name()));
    }

    static BadSelector noNodes(Cluster cluster) {
        return new BadSelector("The cluster '%s' has no nodes.".formatted(cluster.name()));
    }

    static BadSelector runHasNoNode(Cluster cluster) {
        return new BadSelector("The run targets the whole cluster '%s', so '%s' selects nothing."
                .formatted(cluster.name(), NodeSelector.NODE));
    }

    static BadSelector noNodeWithRole(String role, Cluster cluster) {
        return new BadSelector("The cluster '%s' has no node with the role '%s'.".formatted(cluster.name(), role));
    }

    static BadSelector unknownNode(String name, Optional<String> nearest, Cluster cluster) {
        String hint = nearest.map(" (did you mean '%s'?)"::formatted).orElse("");
        String nodes = cluster.nodeNames().stream().sorted().collect(Collectors.joining(", "));
        return new BadSelector(
                "The cluster '%s' has no node '%s'%s; it has %s.".formatted(cluster.name(), name, hint, nodes));
    }
}
