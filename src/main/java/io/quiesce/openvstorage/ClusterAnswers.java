package io.quiesce.openvstorage;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.VPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The answers of a cluster's nodes in one health check.
 *
 * @param nodes the result for each node; a node that is missing here was not checked
 * @param later the second sample of the queues, merged over the masters; empty if it was not taken
 * @param apart the time between the two samples
 * @param probes the outcomes of the vPool probes, by node and vPool; no entry for a vPool that was not probed yet
 */
public record ClusterAnswers(
        Cluster cluster,
        Map<Target, NodeAnswers> nodes,
        Optional<QueueSample> later,
        Duration apart,
        Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probes) {

    public ClusterAnswers {
        nodes = Map.copyOf(nodes);
        probes = Map.copyOf(probes);
    }

    /** The answers before the second queue sample and the vPool probes. */
    public ClusterAnswers(Cluster cluster, Map<Target, NodeAnswers> nodes) {
        this(cluster, nodes, Optional.empty(), Duration.ZERO, Map.of());
    }

    /** The first sample of the queues as all masters saw it; empty when no master could list them. */
    public Optional<QueueSample> queues() {
        List<QueueSample> samples = new ArrayList<>();
        Map<Target, Reading<QueueSample>> listings = byNode(NodeAnswers::queues);
        targets().forEach(target -> NodeReadings.answerOf(target, listings).ifPresent(samples::add));
        return samples.isEmpty() ? Optional.empty() : Optional.of(Queues.merge(samples));
    }

    /** In the order of the inventory. */
    List<Target> targets() {
        return cluster.nodes().stream()
                .map(node -> new Target(cluster.name(), node.name()))
                .toList();
    }

    /** The nodes that answered, in the order of the inventory. */
    Map<Target, NodeFacts> facts() {
        Map<Target, NodeFacts> facts = new LinkedHashMap<>();
        targets().forEach(target -> facts(target).ifPresent(answer -> facts.put(target, answer)));
        return facts;
    }

    Optional<NodeFacts> facts(Target target) {
        return Optional.ofNullable(nodes.get(target)).flatMap(NodeAnswers::facts);
    }

    /** Returns the facts of each node, or why they were not read. A node that was not checked has no entry. */
    Map<Target, Reading<NodeFacts>> readings() {
        Map<Target, Reading<NodeFacts>> readings = new TreeMap<>();
        nodes.forEach((target, ofNode) -> readings.put(target, ofNode.basics().map(NodeBasics::facts)));
        return readings;
    }

    /** Returns one part of the check by node. Nodes to which the part does not apply are left out. */
    <T> Map<Target, Reading<T>> byNode(Function<NodeAnswers, Optional<Reading<T>>> part) {
        Map<Target, Reading<T>> readings = new TreeMap<>();
        nodes.forEach((target, ofNode) -> part.apply(ofNode).ifPresent(reading -> readings.put(target, reading)));
        return readings;
    }

    Optional<RabbitState> rabbitState(Target target) {
        return NodeReadings.answerOf(target, byNode(NodeAnswers::rabbit));
    }

    /** Selects among the nodes that answered, in the order of the inventory. */
    List<Target> nodesWhere(Predicate<NodeFacts> condition) {
        return targets().stream()
                .filter(target -> facts(target).filter(condition).isPresent())
                .toList();
    }

    List<String> vpools() {
        return cluster.vpools().stream().map(VPool::name).toList();
    }

    /** Whether the node's uptime is below {@code age}; false if the uptime is not known. */
    boolean isYoung(Target target, Duration age) {
        return facts(target)
                .flatMap(NodeFacts::up)
                .filter(up -> up.compareTo(age) < 0)
                .isPresent();
    }

    /** Whether a host's name, with or without its domain, is that of this node. */
    boolean isCalled(Target target, String host) {
        Set<String> names = new TreeSet<>(Set.of(target.node()));
        facts(target).map(NodeFacts::hostname).filter(name -> !name.isEmpty()).ifPresent(names::add);
        return names.stream().anyMatch(name -> withoutDomain(name).equalsIgnoreCase(withoutDomain(host)));
    }

    private static String withoutDomain(String host) {
        int dot = host.indexOf('.');
        return dot < 0 ? host : host.substring(0, dot);
    }
}
