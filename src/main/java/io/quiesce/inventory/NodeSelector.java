package io.quiesce.inventory;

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
 * comma-separated list of roles and node names. An empty selector never means all.
 */
public final class NodeSelector {

    /** Stands for every node of the cluster. */
    public static final String ALL = "all";

    /** Stands for the run's node, in runs that concern a single node. */
    public static final String NODE = "node";

    private static final String EXPECTED =
            "expected '%s', '%s' (the one that the run is about), a role such as master, or several roles and names separated by commas"
                    .formatted(ALL, NODE);

    private NodeSelector() {}

    public sealed interface Selection {

        /** At least one node, without duplicates. A role or {@code all} expands in inventory order. */
        record Selected(List<Node> nodes) implements Selection {
            public Selected {
                nodes = List.copyOf(nodes);
                if (nodes.isEmpty()) {
                    throw new IllegalArgumentException("no node is selected");
                }
            }
        }

        /** The selector is invalid or matches no node; {@code why} is a sentence for the user. */
        record Refused(String why) implements Selection {}
    }

    /**
     * Returns the selected nodes, or a refusal if no node matches or the text has an unknown word.
     *
     * @param node the name of the run's node; empty if the run concerns the whole cluster
     */
    public static Selection select(String text, Cluster cluster, Optional<String> node) {
        if (text.isBlank()) {
            return new Selection.Refused("No nodes are given, %s.".formatted(EXPECTED));
        }
        String word = text.strip();
        Optional<Role> role =
                roles(cluster).filter(it -> it.word().equals(word)).findFirst();
        if (cluster.node(word).isPresent() && (word.equals(ALL) || word.equals(NODE) || role.isPresent())) {
            return new Selection.Refused(
                    "'%1$s' stands for nodes of the cluster '%2$s', and one of them is called so: give it another name in the inventory, or write '%1$s,%1$s' for this one alone."
                            .formatted(word, cluster.name()));
        }
        if (word.equals(ALL)) {
            return some(cluster.nodes(), "The cluster '%s' has no nodes.".formatted(cluster.name()));
        }
        if (word.equals(NODE)) {
            return node.map(name -> named(name, cluster))
                    .orElseGet(() -> new Selection.Refused(
                            "The run is about the cluster '%s' and not about one node of it, so there is none that '%s' stands for."
                                    .formatted(cluster.name(), NODE)));
        }
        return role.isPresent()
                ? some(
                        cluster.nodes(role.get()),
                        "The cluster '%s' has no node with the role '%s'.".formatted(cluster.name(), word))
                : named(word, cluster);
    }

    /**
     * Explains why the text selects no node in any of the clusters; empty if it matches in at least one. Used to check
     * a diagram before its cluster and node are known, so {@code node} matches nothing here.
     */
    public static Optional<String> refusal(String text, Collection<Cluster> clusters) {
        List<String> refusals = new ArrayList<>();
        for (Cluster cluster : clusters) {
            if (!(select(text, cluster, Optional.empty()) instanceof Selection.Refused refused)) {
                return Optional.empty();
            }
            refusals.add(refused.why());
        }
        return Optional.of(
                refusals.isEmpty()
                        ? "There is no cluster."
                        : refusals.stream().distinct().collect(Collectors.joining(" ")));
    }

    /** Explains why the text does not match this cluster; empty if it does, or is one role or one keyword. */
    public static Optional<String> unknownNodes(String text, Cluster cluster) {
        String word = text.strip();
        boolean isOfAnyCluster = word.equals(ALL)
                || word.equals(NODE)
                || roles(cluster).anyMatch(role -> role.word().equals(word));
        return !isOfAnyCluster && select(word, cluster, Optional.empty()) instanceof Selection.Refused refused
                ? Optional.of(refused.why())
                : Optional.empty();
    }

    private static Selection some(List<Node> nodes, String otherwise) {
        return nodes.isEmpty() ? new Selection.Refused(otherwise) : new Selection.Selected(nodes);
    }

    private static Selection named(String text, Cluster cluster) {
        Set<Node> nodes = new LinkedHashSet<>();
        // a limit below zero keeps the empty words at the end
        for (String part : text.split(",", -1)) {
            String name = part.strip();
            if (name.isEmpty()) {
                return new Selection.Refused(
                        "A name is missing between the commas of '%s', %s.".formatted(text, EXPECTED));
            }
            List<Node> some = cluster.node(name).map(List::of).orElseGet(() -> roles(cluster)
                    .filter(role -> role.word().equals(name))
                    .findFirst()
                    .map(cluster::nodes)
                    .orElse(List.of()));
            if (some.isEmpty()) {
                return new Selection.Refused(unknown(name, cluster));
            }
            nodes.addAll(some);
        }
        return new Selection.Selected(List.copyOf(nodes));
    }

    /** Returns the roles that the stack defines and the roles that the nodes have. */
    private static Stream<Role> roles(Cluster cluster) {
        return Stream.concat(
                cluster.stack().roles().stream(), cluster.nodes().stream().flatMap(node -> node.roles().stream()));
    }

    private static String unknown(String name, Cluster cluster) {
        Set<String> known = new TreeSet<>();
        cluster.nodes().stream().map(Node::name).forEach(known::add);
        Set<String> words = new TreeSet<>(known);
        words.add(ALL);
        words.add(NODE);
        roles(cluster).map(Role::word).forEach(words::add);
        return "The cluster '%s' has no node '%s'%s; it has %s."
                .formatted(
                        cluster.name(),
                        name,
                        Names.nearest(name, words)
                                .map(word -> ", perhaps '%s' is meant".formatted(word))
                                .orElse(""),
                        String.join(", ", known));
    }
}
