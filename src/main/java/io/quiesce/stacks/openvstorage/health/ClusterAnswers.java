package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.QueueSample;
import io.quiesce.stacks.openvstorage.node.Queues;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
        Collection<QueueSample> samples =
                NodeReadings.answers(byNode(NodeAnswers::queues)).values();
        return samples.isEmpty() ? Optional.empty() : Optional.of(Queues.merge(samples));
    }

    /** The nodes that answered, in the order of the inventory. */
    public Map<Target, NodeFacts> facts() {
        Map<Target, NodeFacts> facts = new LinkedHashMap<>();
        OpenVStorage.targets(cluster).forEach(target -> facts(target).ifPresent(answer -> facts.put(target, answer)));
        return facts;
    }

    Optional<NodeFacts> facts(Target target) {
        return Optional.ofNullable(nodes.get(target)).flatMap(NodeAnswers::facts);
    }

    /** Returns the facts of each node, or why they were not read. A node that was not checked has no entry. */
    Map<Target, Reading<NodeFacts>> readings() {
        return byNode(node -> Optional.of(node.basics().map(NodeBasics::facts)));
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
        return OpenVStorage.targets(cluster).stream()
                .filter(target -> facts(target).filter(condition).isPresent())
                .toList();
    }

    List<String> vpools() {
        return cluster.vpools().stream().map(VPool::name).toList();
    }

    /** Whether the node's uptime is below {@code age}; false if the uptime is not known. */
    boolean hasUptimeBelow(Target target, Duration age) {
        Optional<Duration> up = facts(target).flatMap(NodeFacts::up);
        return up.isPresent() && up.get().compareTo(age) < 0;
    }

    /** Whether a host's name, with or without its domain, is that of this node. */
    boolean hasHostName(Target target, String host) {
        Optional<String> hostname = facts(target).map(NodeFacts::hostname).filter(name -> !name.isEmpty());
        return Stream.concat(Stream.of(target.node()), hostname.stream())
                .anyMatch(name -> withoutDomain(name).equalsIgnoreCase(withoutDomain(host)));
    }

    private static String withoutDomain(String host) {
        return host.replaceFirst("\\..*", "");
    }

    /** Merges the volume listings of all nodes. */
    public VolumeSample volumeSample() {
        return Flush.sample(byNode(NodeAnswers::volumes));
    }
}
