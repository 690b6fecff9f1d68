package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Address;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Role;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.health.NodeProblems;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.ProblemSeverity;
import io.quiesce.stacks.openvstorage.health.ServiceProblems;
import io.quiesce.stacks.openvstorage.health.SubjectKind;
import io.quiesce.stacks.openvstorage.node.FrameworkProbe;
import io.quiesce.stacks.openvstorage.node.MemberState;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.node.ServiceStatus;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The state of a cluster, read before a run changes anything.
 *
 * @param nodes one reading for every node of the cluster
 * @param volumes the volume listing of each node that serves a vPool
 * @param machines the virtual machines of each node that can run any
 * @param arakoon the member states of each node that has Arakoon members
 * @param rabbit the RabbitMQ state of each master
 * @param daemons the status of memcached and nginx on each node that answered, whatever its role
 * @param disks the ALBA disks of each node that answered, and whether each is mounted
 * @param off nodes that do not answer and whose BMC says that they have no power
 * @param flushed the keys of the volumes that were flushed when their node went off, and cannot have run since
 */
public record PreflightReadings(
        Cluster cluster,
        Map<Target, Reading<NodeFacts>> nodes,
        Map<Target, Reading<VolumeReport>> volumes,
        Map<Target, Reading<MachineListing>> machines,
        Map<Target, Reading<Map<String, MemberState>>> arakoon,
        Map<Target, Reading<RabbitState>> rabbit,
        Map<Target, Map<String, Reading<ServiceStatus>>> daemons,
        Map<Target, Map<String, MountStatus>> disks,
        Set<Target> off,
        Set<String> flushed) {

    public PreflightReadings {
        nodes = Map.copyOf(nodes);
        volumes = Map.copyOf(volumes);
        machines = Map.copyOf(machines);
        arakoon = Map.copyOf(arakoon);
        rabbit = Map.copyOf(rabbit);
        daemons = Map.copyOf(daemons);
        disks = Map.copyOf(disks);
        off = Set.copyOf(off);
        flushed = Set.copyOf(flushed);
    }

    public PreflightReadings withFlushed(Set<String> keys) {
        return new PreflightReadings(cluster, nodes, volumes, machines, arakoon, rabbit, daemons, disks, off, keys);
    }

    /** The nodes that answered, in the order of the inventory. */
    public Map<Target, NodeFacts> facts() {
        Map<Target, NodeFacts> facts = new LinkedHashMap<>();
        OpenVStorage.targets(cluster).forEach(node -> factsOf(node).ifPresent(answer -> facts.put(node, answer)));
        return facts;
    }

    /** Returns the node's facts; empty if the node did not answer. */
    public Optional<NodeFacts> factsOf(Target target) {
        return NodeReadings.answerOf(target, nodes);
    }

    /** Returns the node's machine id; empty if the node reported none. */
    public Optional<String> machineId(Target target) {
        return factsOf(target).flatMap(NodeFacts::machineId);
    }

    /** Returns one reason for each node with unreadable output. Ignores the probes that no decision needs. */
    public Map<String, String> unreadable() {
        Map<String, String> reasons = new TreeMap<>();
        facts().forEach((target, facts) -> facts.arakoonClusters().stream()
                .flatMap(name -> FrameworkProbe.whyUnreadable(facts, name).stream())
                .forEach(why -> reasons.put(target.node(), why)));
        NodeReadings.answers(arakoon)
                .forEach((target, members) -> members.values().stream()
                        .filter(member -> member.standing() == MemberState.PaxosStanding.UNREADABLE)
                        .forEach(member -> reasons.put(target.node(), "Arakoon " + member.trouble())));
        Stream.of(
                        NodeReadings.unreadable(rabbit),
                        NodeReadings.unreadable(arakoon),
                        NodeReadings.unreadable(machines),
                        NodeReadings.unreadable(volumes),
                        NodeReadings.unreadable(nodes))
                .forEach(probe -> probe.forEach((target, why) -> reasons.put(target.node(), why)));
        return reasons;
    }

    /** How many Arakoon clusters are led from this node. */
    long ledClusters(Target target) {
        return NodeReadings.answerOf(target, arakoon).orElse(Map.of()).values().stream()
                .filter(MemberState::leads)
                .count();
    }

    Optional<MachineListing> machinesOn(Target target) {
        return NodeReadings.answerOf(target, machines);
    }

    /** Returns all guests that the node has, on or off. */
    public List<MachineToStop> guestsOn(Target target) {
        return machinesOn(target).map(MachineListing::machines).orElse(List.of()).stream()
                .map(guest -> MachineToStop.of(target.node(), guest))
                .toList();
    }

    /** If libvirt could not list the node's guests, each of them is assumed to be running. */
    boolean mayRun(String guest, Target node) {
        return machinesOn(node).isEmpty()
                || machinesToStop(node).stream()
                        .anyMatch(machine -> machine.name().equals(guest));
    }

    public List<VirtualMachine> machinesToStop(Target target) {
        return VirtualMachines.notStopped(
                machinesOn(target).map(MachineListing::machines).orElse(List.of()));
    }

    Optional<VolumeReport> volumesOn(Target target) {
        return NodeReadings.answerOf(target, volumes);
    }

    List<EdgeClient> edgeClients(Target target) {
        return volumesOn(target).map(VolumeReport::clients).orElse(List.of());
    }

    Reading<Set<String>> nfsClients(Target target) {
        return machinesOn(target).map(MachineListing::nfsClients).orElse(new Read<>(Set.of()));
    }

    VolumeDependencies dependenciesOn(Target target) {
        return volumesOn(target).map(VolumeReport::dependencies).orElse(VolumeDependencies.NONE);
    }

    /**
     * Returns the node that has this address, according to the node or the inventory; empty for a host outside the
     * cluster.
     *
     * @param seenFrom the node that reported the address, and that a loopback address means
     */
    Optional<Target> nodeAt(String address, Target seenFrom) {
        if (address.startsWith("127.")
                || Address.same(address, "::1")
                || dependenciesOn(seenFrom).addresses().contains(address)) {
            return Optional.of(seenFrom);
        }
        return cluster.nodes().stream()
                .filter(node -> Address.same(node.address(), address)
                        || dependenciesOn(new Target(cluster.name(), node.name()))
                                .addresses()
                                .contains(address))
                .map(node -> new Target(cluster.name(), node.name()))
                .findFirst();
    }

    /** Returns the nodes that report this role themselves, in the order of the inventory. */
    public List<Target> withRole(Role role) {
        return facts().entrySet().stream()
                .filter(node -> node.getValue().hasRole(role))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether the node holds ALBA disks. Backend nodes do, and masters and extra nodes may. */
    boolean holdsDisks(Target target) {
        return withRole(OpenVStorage.BACKEND).contains(target)
                || !disks.getOrDefault(target, Map.of()).isEmpty();
    }

    /** Returns only the volumes that this node reports as its own. */
    public VolumeSample ownVolumes(Target target) {
        Reading<VolumeReport> reading = volumes.get(target);
        return Flush.ownOnly(reading == null ? Map.of() : Map.of(target, reading), volume -> false);
    }

    /** Returns the display names of the volumes, by {@code Volume.key()}. */
    public Map<String, String> diskNames() {
        return VolumeReport.diskNames(NodeReadings.answers(volumes).values());
    }

    /** Merges the volume listings of all nodes. */
    public VolumeSample volumeSample() {
        return Flush.sample(volumes);
    }

    /**
     * Returns the keys of the existing problems: stopped services that should run, unmounted disks, nodes that are off,
     * and stuck volumes. A restart does not repair these.
     */
    public Set<String> problemKeys() {
        Map<Target, NodeAnswers> checks = new LinkedHashMap<>();
        facts().forEach((target, facts) -> checks.put(target, asHealthAnswers(target, facts)));
        Set<String> keys = new TreeSet<>();
        ClusterAnswers answers = new ClusterAnswers(cluster, checks);
        Stream<Problem> ofDisks = NodeProblems.find(answers).stream()
                .filter(problem -> problem.subject().kind() == SubjectKind.DISK);
        Stream.concat(ServiceProblems.find(answers).stream(), ofDisks)
                .filter(problem -> problem.severity() == ProblemSeverity.FAULT)
                .forEach(problem -> keys.addAll(problem.keys()));
        volumeSample().stuck(Set.of()).forEach(volume -> keys.add(volume.key()));
        off.forEach(target -> keys.addAll(Problem.keysOfMissing(target.node())));
        return keys;
    }

    private NodeAnswers asHealthAnswers(Target target, NodeFacts facts) {
        NodeBasics basics =
                new NodeBasics(facts, daemons.getOrDefault(target, Map.of()), disks.getOrDefault(target, Map.of()));
        Optional<Reading<RabbitState>> broker = Optional.ofNullable(rabbit.get(target));
        return new NodeAnswers(new Read<>(basics), Optional.empty(), broker, Optional.empty(), Optional.empty());
    }
}
