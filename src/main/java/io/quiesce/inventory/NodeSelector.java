package io.quiesce.inventory;

import io.quiesce.inventory.NodeSelector.NodeSelection.BadSelector;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves a selector to nodes of a cluster. A selector is {@code all}, {@code node} for the run's node, or a
 * comma-separated list of roles and node names. A role written as {@code optional.mds} may match no node. An empty
 * selector never means all.
 */
public final class NodeSelector {

    /** Stands for every node of the cluster. */
    public static final String ALL = "all";

    /** Stands for the run's node, or for all nodes of its batch. */
    public static final String NODE = "node";

    private static final String OPTIONAL = "optional.";

    private NodeSelector() {}

    /** The nodes that a selector stands for, or why it stands for none. */
    public sealed interface NodeSelection {

        /** At least one node, without duplicates. A role or {@code all} expands in inventory order. */
        record Selected(List<Node> nodes) implements NodeSelection {
            public Selected {
                nodes = List.copyOf(nodes);
                if (nodes.isEmpty()) {
                    throw new IllegalArgumentException("no node is selected");
                }
            }
        }

        /** The selector is invalid or matches no node; {@code why} is a sentence for the user. */
        record BadSelector(String why) implements NodeSelection {}
    }

    /** Returns the selector without its optional roles. */
    public static String withoutOptional(String text) {
        return namesIn(text).stream().filter(name -> !name.startsWith(OPTIONAL)).collect(Collectors.joining(","));
    }

    /** Splits the variable {@code node}, in which a batch has commas between its names. Keeps empty names. */
    public static List<String> namesIn(String node) {
        return Stream.of(node.split(",", -1)).map(String::strip).toList();
    }

    /**
     * Returns the selected nodes, or a refusal if no node matches or the text has an unknown word.
     *
     * @param node the name of the run's node; empty if the run concerns the whole cluster
     */
    public static NodeSelection select(String text, Cluster cluster, Optional<String> node) {
        String word = text.strip();
        if (word.isEmpty()) {
            return SelectorSentences.blank();
        }
        if (!isKeywordOrRole(word, cluster)) {
            return named(word, cluster);
        }
        if (cluster.node(word).isPresent()) {
            return SelectorSentences.ambiguous(word, cluster);
        }
        return switch (word) {
            case ALL -> selectedOr(cluster.nodes(), SelectorSentences.noNodes(cluster));
            case NODE -> node.isPresent() ? named(node.get(), cluster) : SelectorSentences.runHasNoNode(cluster);
            default -> selectedOr(withRole(word, cluster), SelectorSentences.noNodeWithRole(word, cluster));
        };
    }

    /**
     * Explains why the text selects no node in any of the clusters; empty if it matches in at least one. Used to check
     * a diagram before its cluster and node are known, so {@code node} matches nothing here.
     */
    public static Optional<String> refusal(String text, Collection<Cluster> clusters) {
        Set<String> refusals = new LinkedHashSet<>();
        for (Cluster cluster : clusters) {
            if (!(select(text, cluster, Optional.empty()) instanceof NodeSelection.BadSelector refused)) {
                return Optional.empty();
            }
            refusals.add(refused.why());
        }
        return Optional.of(refusals.isEmpty() ? "There is no cluster." : String.join(" ", refusals));
    }

    /** Explains why the text does not match this cluster; empty if it does, or is one role or one keyword. */
    public static Optional<String> unknownNodes(String text, Cluster cluster) {
        String word = text.strip();
        return isKeywordOrRole(word, cluster) ? Optional.empty() : refusal(word, List.of(cluster));
    }

    private static boolean isKeywordOrRole(String word, Cluster cluster) {
        return word.equals(ALL) || word.equals(NODE) || roles(cluster).contains(word);
    }

    private static NodeSelection selectedOr(List<Node> nodes, NodeSelection refusal) {
        return nodes.isEmpty() ? refusal : new NodeSelection.Selected(nodes);
    }

    private static List<Node> withRole(String word, Cluster cluster) {
        return roles(cluster).contains(word) ? cluster.nodes(new Role(word)) : List.of();
    }

    private static NodeSelection named(String text, Cluster cluster) {
        Set<Node> nodes = new LinkedHashSet<>();
        // a limit below zero keeps the empty words at the end
        for (String part : text.split(",", -1)) {
            String name = part.strip();
            if (name.isEmpty()) {
                return SelectorSentences.missingName(text);
            }
            if (name.startsWith(OPTIONAL) && cluster.node(name).isEmpty()) {
                nodes.addAll(withRole(name.substring(OPTIONAL.length()), cluster));
                continue;
            }
            List<Node> matches = cluster.node(name).map(List::of).orElseGet(() -> withRole(name, cluster));
            if (matches.isEmpty()) {
                return SelectorSentences.unknownNode(name, nearestWord(name, cluster), cluster);
            }
            nodes.addAll(matches);
        }
        return selectedOr(List.copyOf(nodes), SelectorSentences.noNodeWithRole(text, cluster));
    }

    /** Returns the roles that the stack defines and the roles that the nodes have. */
    private static Set<String> roles(Cluster cluster) {
        List<Role> roles = new ArrayList<>(cluster.stack().roles());
        cluster.nodes().forEach(node -> roles.addAll(node.roles()));
        return roles.stream().map(Role::word).collect(Collectors.toSet());
    }

    private static Optional<String> nearestWord(String name, Cluster cluster) {
        Set<String> words = new TreeSet<>(List.of(ALL, NODE));
        words.addAll(roles(cluster));
        cluster.nodes().forEach(node -> words.add(node.name()));
        return Names.nearest(name, words);
    }

    /** Builds the error messages of {@link NodeSelector}. */
    private static final class SelectorSentences {

        private static final String EXPECTED =
                "expected '%s', '%s' (the run's target node), a role such as master, or several roles and names separated by commas"
                        .formatted(NodeSelector.ALL, NodeSelector.NODE);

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
}
