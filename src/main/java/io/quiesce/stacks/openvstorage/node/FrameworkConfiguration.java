package io.quiesce.stacks.openvstorage.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The Arakoon members and the external programs, as the configuration of Open vStorage lists them.
 *
 * @param clusters the Arakoon clusters by name, each with its members
 * @param outside programs that each master needs, and that run on other hosts
 */
public record FrameworkConfiguration(Map<String, List<ArakoonPeer>> clusters, Set<String> outside) {

    /** Stands for a configuration that could not be read. */
    public static final FrameworkConfiguration UNKNOWN = new FrameworkConfiguration(Map.of(), Set.of());

    public FrameworkConfiguration {
        Map<String, List<ArakoonPeer>> copy = new TreeMap<>();
        clusters.forEach((name, peers) -> copy.put(name, List.copyOf(peers)));
        clusters = Map.copyOf(copy);
        outside = Set.copyOf(outside);
    }

    /** Merges the configurations that several nodes read. Each node may know only some of the clusters. */
    public static FrameworkConfiguration merge(Collection<NodeFacts> nodes) {
        Map<String, List<ArakoonPeer>> clusters = new TreeMap<>();
        Set<String> outside = new TreeSet<>();
        for (NodeFacts node : nodes) {
            outside.addAll(node.framework().outside());
            node.framework().clusters().forEach((name, peers) -> {
                List<ArakoonPeer> merged = clusters.computeIfAbsent(name, any -> new ArrayList<>());
                peers.stream().filter(peer -> !merged.contains(peer)).forEach(merged::add);
            });
        }
        return new FrameworkConfiguration(clusters, outside);
    }

    public boolean isKnown() {
        return !clusters.isEmpty();
    }
}
