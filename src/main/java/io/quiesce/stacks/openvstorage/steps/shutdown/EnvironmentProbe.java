package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Role;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.MemberState;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.RabbitMq;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Probes all nodes of a cluster in parallel, and changes nothing. */
@Component
record EnvironmentProbe(PresenceProbe presenceProbe) {

    /** All readings of one node. */
    private record ProbedNode(
            Reading<NodeBasics> node,
            Optional<Reading<MachineListing>> machines,
            Optional<Reading<VolumeReport>> volumes,
            Optional<Reading<Map<String, MemberState>>> arakoon,
            Optional<Reading<RabbitState>> rabbit) {}

    PreflightReadings probeAll(Cluster cluster, Run run) {
        return probe(cluster, run, true);
    }

    /** Like {@link #probeAll}, but asks neither Arakoon nor RabbitMQ nor a BMC. */
    PreflightReadings probeClients(Cluster cluster, Run run) {
        return probe(cluster, run, false);
    }

    private PreflightReadings probe(Cluster cluster, Run run, boolean isFull) {
        Map<Target, ProbedNode> visits =
                run.nodes(OpenVStorage.targets(cluster)).ask(target -> probeNode(cluster, target, run, isFull));
        return new PreflightReadings(
                cluster,
                readings(visits, visit -> Optional.of(visit.node().map(NodeBasics::facts))),
                readings(visits, ProbedNode::volumes),
                readings(visits, ProbedNode::machines),
                readings(visits, ProbedNode::arakoon),
                readings(visits, ProbedNode::rabbit),
                readings(visits, visit -> visit.node().asOptional().map(NodeBasics::daemons)),
                readings(visits, visit -> visit.node().asOptional().map(NodeBasics::disks)),
                isFull ? provedOff(visits, run) : Set.of(),
                Set.of());
    }

    /** Lists only the volumes, for a wait that polls. A silent node is left out if another one lists its volumes. */
    static Map<Target, Reading<VolumeReport>> listVolumes(Cluster cluster, Run run) {
        Map<Target, Reading<VolumeReport>> reports = new TreeMap<>();
        Map<Target, Reading<VolumeReport>> silent = new TreeMap<>();
        NodeProbe probe = new NodeProbe(run.runner(), run.clock());
        Map<Target, Reading<Optional<Reading<VolumeReport>>>> visits = run.nodes(OpenVStorage.targets(cluster))
                .ask(target -> Reading.readable(() -> probe.read(target))
                        .map(facts -> volumes(cluster, target, facts, run.runner())));
        visits.forEach((target, visit) -> {
            if (visit instanceof Reading.NotRead<?> failed) {
                (NodeReadings.isUnreadable(failed) ? reports : silent)
                        .put(target, new Reading.NotRead<>(failed.why(), failed.result()));
            } else {
                visit.orElseThrow().ifPresent(report -> reports.put(target, report));
            }
        });
        return reports.isEmpty() ? silent : reports;
    }

    private static Optional<Reading<VolumeReport>> volumes(
            Cluster cluster, Target target, NodeFacts facts, CommandRunner runner) {
        List<VPoolAccess> pools =
                Flush.accessesByNode(Map.of(target, facts), cluster.vpools()).getOrDefault(target, List.of());
        return readIf(!pools.isEmpty(), () -> new Volumes(runner).list(target, pools));
    }

    /** Only its BMC proves that a silent node is off. A closed SSH port may also mean that the host hangs. */
    private Set<Target> provedOff(Map<Target, ProbedNode> visits, Run run) {
        Set<Target> silent = visits.entrySet().stream()
                .filter(visit -> visit.getValue().node() instanceof Reading.NotRead<NodeBasics> failed
                        && Sighting.mayBeOff(failed.result()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        if (silent.isEmpty()) {
            return Set.of();
        }
        Map<Target, Sighting> sightings = new TreeMap<>(presenceProbe.ask(silent, run.runner()));
        sightings.values().removeIf(sighting -> !sighting.isProvedOff());
        return sightings.keySet();
    }

    private static ProbedNode probeNode(Cluster cluster, Target target, Run run, boolean isFull) {
        CommandRunner runner = run.runner();
        Reading<NodeBasics> node =
                new NodeExaminer(runner, run.clock()).basicsAndConfiguration(target, cluster.vpools());
        if (!(node instanceof Reading.Read<NodeBasics> read)) {
            // still run the probes that need no facts, so that one plan reports all unreadable output at once
            Set<Role> roles = NodeReadings.isUnreadable(node)
                    ? cluster.node(target.node()).orElseThrow().roles()
                    : Set.of();
            boolean isMaster = roles.contains(OpenVStorage.MASTER);
            return new ProbedNode(
                    node,
                    readIf(
                            isMaster || roles.contains(OpenVStorage.EXTRA),
                            () -> new VirtualMachines(runner).list(target)),
                    Optional.empty(),
                    Optional.empty(),
                    readIf(isFull && isMaster, () -> new RabbitMq(runner).status(target)));
        }
        NodeFacts facts = read.value().facts();
        boolean isBackend = facts.role().equals(Optional.of(OpenVStorage.BACKEND));
        return new ProbedNode(
                node,
                readIf(!isBackend, () -> new VirtualMachines(runner).list(target)),
                volumes(cluster, target, facts, runner),
                readIf(isFull && facts.isMaster(), () -> new Arakoon(runner).members(target, facts)),
                readIf(isFull && facts.hasBroker(), () -> new RabbitMq(runner).status(target)));
    }

    private static <T> Optional<Reading<T>> readIf(boolean wanted, Supplier<Reading<T>> reader) {
        return wanted ? Optional.of(Reading.readable(reader)) : Optional.empty();
    }

    private static <T> Map<Target, T> readings(Map<Target, ProbedNode> visits, Function<ProbedNode, Optional<T>> part) {
        Map<Target, T> readings = new TreeMap<>();
        visits.forEach((target, visit) -> part.apply(visit).ifPresent(reading -> readings.put(target, reading)));
        return readings;
    }
}
