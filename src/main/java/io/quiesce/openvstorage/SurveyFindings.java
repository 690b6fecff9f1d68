package io.quiesce.openvstorage;

import static io.quiesce.plan.Finding.blocks;
import static io.quiesce.plan.Finding.informs;
import static io.quiesce.plan.Finding.needsConsent;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.hosts.Identity;
import io.quiesce.inventory.Address;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.openvstorage.NodeFacts.Era;
import io.quiesce.openvstorage.NodeFacts.Mount;
import io.quiesce.openvstorage.NodeFacts.Service;
import io.quiesce.openvstorage.VirtualMachines.Listed;
import io.quiesce.plan.Finding;
import io.quiesce.plan.Naming;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what a survey means for a shutdown, of the whole environment or of one server. Pure. */
public final class SurveyFindings {

    /** A larger clock offset needs consent. Services fail if the clock jumps far after the restart. */
    static final Duration CLOCK_LIMIT = Duration.ofSeconds(5);

    /** Below this much free space on the root file system an operator is told. */
    static final int ROOT_FREE_PERCENT = 10;

    private static final int NAMED = 5;

    private final Survey survey;
    private final List<Target> about;
    private final Set<String> engineHostIds;
    private final Map<String, String> disks;
    private final List<Finding> findings = new ArrayList<>();

    private SurveyFindings(Survey survey, List<Target> about, Set<String> engineHostIds) {
        this.survey = survey;
        this.about = about;
        this.engineHostIds = engineHostIds;
        this.disks = survey.diskNames();
    }

    /**
     * All findings, the gravest first.
     *
     * @param engineHostIds the ids of the machine this engine runs on: its {@code /etc/openvstorage_id} and
     *     {@code /etc/machine-id}, if they exist; never addresses
     */
    public static List<Finding> of(Survey survey, Set<String> engineHostIds) {
        SurveyFindings all = new SurveyFindings(survey, survey.targets(), engineHostIds);
        all.nodes();
        all.identities();
        all.roles();
        all.someMaster();
        all.machines();
        all.volumes(survey.volumeSample());
        all.clients();
        all.arakoon();
        all.rabbit();
        return all.sorted();
    }

    /**
     * Returns the findings about one server that is going to be stopped, the gravest first. {@link ServerFindings}
     * checks whether the other nodes can do without the server.
     */
    static List<Finding> about(Survey survey, Target server, Set<String> engineHostIds) {
        SurveyFindings one = new SurveyFindings(survey, List.of(server), engineHostIds);
        one.nodes();
        one.identities();
        one.roles();
        one.machines();
        one.volumes(survey.ownVolumes(server));
        one.clients();
        return one.sorted();
    }

    private List<Finding> sorted() {
        return findings.stream().sorted().distinct().toList();
    }

    private Cluster cluster() {
        return survey.cluster();
    }

    private void nodes() {
        for (Target target : about) {
            Reading<NodeFacts> reading = survey.nodes().get(target);
            if (survey.off().contains(target)) {
                findings.add(needsConsent(
                        target.node(),
                        "The node is off already: its port is closed and its power is off. It is left out, and what only it"
                                + " held is not flushed."));
            } else if (reading == null) {
                findings.add(blocks(target.node(), "The node was not looked at."));
            } else if (reading instanceof NotRead<NodeFacts> failed) {
                findings.add(blocks(target.node(), "The node could not be looked at: " + failed.why() + "."));
            }
        }
        about.forEach(target -> survey.fact(target).ifPresent(facts -> node(target.node(), facts)));
    }

    private void node(String node, NodeFacts facts) {
        if (facts.era() == Era.UNKNOWN && facts.service("ovs-etcd-config").isPresent()) {
            findings.add(blocks(
                    node,
                    "Its configuration lies in etcd, as in the releases 2.7.0 to 2.7.2 of Open vStorage. Quiesce works with 2.6"
                            + " and with later ones."));
        } else if (facts.era() == Era.UNKNOWN) {
            findings.add(blocks(
                    node,
                    "Neither ovs.json nor arakoon_cacc.ini nor a unit of ALBA is there: the release of Open vStorage is not"
                            + " known, so no command can be chosen."));
        }
        if (facts.skew().compareTo(CLOCK_LIMIT) > 0) {
            findings.add(needsConsent(
                            node,
                            "The clock is off by at least %d s; services may fail when it is set after the restart."
                                    .formatted(facts.skew().toSeconds()))
                    .ofKind("clock"));
        }
        if (facts.rootFreePercent() < ROOT_FREE_PERCENT) {
            findings.add(
                    informs(node, "Only %d%% of the root file system are free.".formatted(facts.rootFreePercent())));
        }
        List<String> down = facts.services().stream()
                .filter(s -> !s.running())
                .map(SurveyFindings::shown)
                .toList();
        if (!down.isEmpty()) {
            findings.add(informs(node, "Not running: " + some(down) + "."));
        }
        facts.served().stream()
                .filter(vpool -> cluster().vpools().stream()
                        .noneMatch(known -> known.name().equals(vpool)))
                .forEach(vpool -> findings.add(needsConsent(
                        node,
                        "The node serves the vPool %s, which the inventory does not have: nothing of it is flushed."
                                .formatted(vpool))));
        facts.vpools().forEach((vpool, mount) -> {
            if (mount != Mount.MOUNTED && facts.serves(vpool)) {
                String how = mount == Mount.STALE ? "does not answer" : "is not mounted";
                findings.add(informs(node, "The vPool " + vpool + " " + how + " here."));
            }
        });
    }

    private static String shown(Service service) {
        return service.name() + " (" + service.state() + ")";
    }

    private void identities() {
        List<Identity> seen = new ArrayList<>();
        survey.facts()
                .forEach((target, facts) -> seen.add(new Identity(
                        target.node(),
                        facts.hostname(),
                        Stream.concat(facts.machineId().stream(), facts.osId().stream())
                                .toList())));
        findings.addAll(
                Identity.beforeOff(seen, about.stream().map(Target::node).toList(), engineHostIds));
    }

    private void roles() {
        for (Node node : cluster().nodes()) {
            Target target = new Target(cluster().name(), node.name());
            NodeFacts facts = survey.facts().get(target);
            if (facts == null || !about.contains(target)) {
                continue;
            }
            if (facts.role().isEmpty()) {
                findings.add(blocks(node.name(), "The role of the node is not known: " + facts.roleSource() + "."));
            } else if (!node.roles().contains(facts.role().get())) {
                findings.add(needsConsent(
                        node.name(),
                        "The inventory says %s, the node says %s (%s); the plan follows the node."
                                .formatted(
                                        node.roles().stream()
                                                .map(Role::word)
                                                .sorted()
                                                .collect(Collectors.joining(" and ")),
                                        facts.role().get().word(),
                                        facts.roleSource())));
            }
        }
    }

    private void someMaster() {
        if (survey.withRole(OpenVStorage.MASTER).isEmpty()) {
            findings.add(blocks(cluster().name(), "No node says that it is a master."));
        }
    }

    private void machines() {
        int running = 0;
        for (Map.Entry<Target, Reading<Listed>> entry : new TreeMap<>(survey.machines()).entrySet()) {
            if (!about.contains(entry.getKey())) {
                continue;
            }
            String node = entry.getKey().node();
            if (entry.getValue() instanceof NotRead<Listed> failed) {
                findings.add(blocks(node, "Whether virtual machines run is not known: " + failed.why() + "."));
                continue;
            }
            Listed listed = entry.getValue().asOptional().orElseThrow();
            if (!listed.libvirt()) {
                findings.add(informs(node, "There is no virsh on the node: virtual machines could not be looked for."));
            }
            for (VirtualMachine machine : listed.machines()) {
                machine(node, machine);
                running += machine.stopped() ? 0 : 1;
            }
        }
        if (running > 0) {
            findings.add(informs(
                    cluster().name(),
                    "%s %s running. If one ignores the request to shut down, you are asked."
                            .formatted(Naming.counted(running, "virtual machine"), Naming.verb(running, "is", "are"))));
        }
    }

    private void machine(String node, VirtualMachine machine) {
        if (machine.managedSave()) {
            findings.add(needsConsent(
                    node,
                    "The virtual machine %s is saved to disk with its memory, not shut down: what its guest had not written"
                                    .formatted(machine.name())
                            + " is in no volume."));
        }
        switch (machine.state()) {
            case PAUSED, PMSUSPENDED, CRASHED, IDLE, NO_STATE ->
                findings.add(needsConsent(
                        node,
                        "The virtual machine %s is %s: it cannot be asked to shut down."
                                .formatted(machine.name(), machine.state().word())));
            case IN_SHUTDOWN ->
                findings.add(informs(node, "The virtual machine " + machine.name() + " is shutting down already."));
            case RUNNING, SHUT_OFF -> {}
        }
    }

    private void volumes(Flush.Sample sample) {
        sample.notRead()
                .forEach((target, why) -> findings.add(
                        needsConsent(target.node(), "The volumes of the node could not be listed: " + why + ".")
                                .ofKind("volumes")));
        sample.faults()
                .forEach((target, faults) -> faults.forEach(f -> findings.add(needsConsent(
                                target.node(),
                                "The volumes of %s could not be listed here (%s): %s"
                                        .formatted(f.vpool(), f.state().word(), f.why()))
                        .ofKind("volumes of " + f.vpool()))));
        sample.silentPools()
                .forEach(vpool -> findings.add(needsConsent(
                        vpool, "No node could list the volumes of this vPool: what lies in it is not known.")));
        Map<String, Map<VolumeState, List<String>>> stuck = new TreeMap<>();
        for (Volume volume : sample.stuck(Set.of())) {
            stuck.computeIfAbsent(volume.vpool(), k -> new TreeMap<>())
                    .computeIfAbsent(volume.state(), k -> new ArrayList<>())
                    .add(called(volume) + volume.why().map(w -> " (" + w + ")").orElse(""));
        }
        List<String> silent = survey.nodes().entrySet().stream()
                .filter(node ->
                        node.getValue() instanceof NotRead && !survey.off().contains(node.getKey()))
                .map(node -> node.getKey().node())
                .sorted()
                .toList();
        stuck.forEach((vpool, byState) -> byState.forEach((state, ids) -> findings.add(needsConsent(
                        vpool,
                        state == VolumeState.UNOWNED && !silent.isEmpty()
                                ? "How %s %s stays unknown, since %s did not answer and may own %s: %s"
                                        .formatted(
                                                Naming.counted(ids.size(), "volume"),
                                                Naming.verb(ids.size(), "is", "are"),
                                                some(silent),
                                                Naming.verb(ids.size(), "it", "them"),
                                                some(ids))
                                : "%s cannot be flushed, %s: %s"
                                        .formatted(Naming.counted(ids.size(), "volume"), state.word(), some(ids)))
                .ofKind("not flushed, " + state.word()))));
        leftovers(sample);
    }

    private String called(Volume volume) {
        String disk = disks.get(volume.key());
        return disk == null ? volume.id() : "%s, %s".formatted(disk, volume.id());
    }

    /** Guests elsewhere reach the storage over the Edge protocol, or over NFS as those of ESXi do. */
    private void clients() {
        Set<String> tooOld = new TreeSet<>();
        for (Target target : about) {
            Map<String, Set<String>> volumes = new TreeMap<>();
            Optional.ofNullable(survey.volumes().get(target))
                    .flatMap(Reading::asOptional)
                    .ifPresent(seen -> {
                        tooOld.addAll(seen.tooOld());
                        seen.clients()
                                .forEach(client -> volumes.computeIfAbsent(client.address(), any -> new TreeSet<>())
                                        .add(client.vpool() + "/" + client.volume()));
                    });
            Optional.ofNullable(survey.machines().get(target))
                    .flatMap(Reading::asOptional)
                    .ifPresent(listed -> nfsClients(target.node(), listed.nfsClients())
                            .forEach(address -> volumes.computeIfAbsent(address, any -> new TreeSet<>())
                                    .add("NFS")));
            volumes.keySet().removeIf(this::isOfCluster);
            if (!volumes.isEmpty()) {
                findings.add(needsConsent(
                                target.node(),
                                "Other machines use its storage over the network: %s. Stop what runs there first, or its disks go away."
                                        .formatted(some(volumes.entrySet().stream()
                                                .map(one -> one.getKey() + " (" + some(one.getValue()) + ")")
                                                .toList())))
                        .ofKind("clients " + volumes.keySet()));
            }
        }
        tooOld.forEach(vpool -> findings.add(informs(
                vpool,
                "Nobody can know whether other machines use this vPool over the network: its volumedriver is older than 6.1."
                        + " Make sure that none does, or its disks go away.")));
    }

    private Set<String> nfsClients(String node, Reading<Set<String>> clients) {
        if (clients instanceof NotRead<Set<String>> failed) {
            findings.add(needsConsent(
                            node,
                            "Whether other machines use its storage over NFS is not known: %s. Make sure that none does."
                                    .formatted(failed.why()))
                    .ofKind("NFS"));
        }
        return clients.asOptional().orElse(Set.of());
    }

    private boolean isOfCluster(String address) {
        return address.startsWith("127.")
                || Address.same(address, "::1")
                || cluster().nodes().stream().anyMatch(node -> Address.same(node.address(), address));
    }

    private void leftovers(Flush.Sample sample) {
        Map<String, List<String>> kept = new TreeMap<>();
        Map<String, List<String>> unsafe = new TreeMap<>();
        for (Volume volume : sample.volumes()) {
            volume.snapshots().forEach(s -> kept.computeIfAbsent(volume.vpool(), k -> new ArrayList<>())
                    .add(volume.id() + ": " + s));
            if (volume.dtl().equals("DEGRADED") || volume.dtl().equals("CATCHUP")) {
                unsafe.computeIfAbsent(volume.vpool(), k -> new ArrayList<>()).add(volume.id() + " " + volume.dtl());
            }
        }
        kept.forEach((vpool, all) ->
                findings.add(informs(vpool, "Snapshots of earlier runs were left behind: " + some(all) + ".")));
        unsafe.forEach((vpool, all) ->
                findings.add(informs(vpool, "The distributed transaction log is not in step: " + some(all) + ".")));
    }

    private void arakoon() {
        new TreeMap<>(survey.arakoon()).forEach((target, reading) -> {
            if (reading instanceof NotRead<Map<String, MemberState>> failed) {
                findings.add(needsConsent(
                                target.node(), "How the Arakoon members are is not known here: " + failed.why() + ".")
                        .ofKind("arakoon"));
            }
        });
        for (ArakoonCluster cluster : ArakoonHealth.count(survey.cluster(), survey.nodes(), survey.arakoon())) {
            // skip members on nodes that did not answer: another finding reports those nodes
            Set<String> troubles = new TreeSet<>();
            cluster.members().stream()
                    .filter(member -> member.state().isPresent())
                    .forEach(member ->
                            member.trouble().ifPresent(trouble -> troubles.add(member.node() + " " + trouble)));
            if (cluster.master().isEmpty()) {
                findings.add(needsConsent(
                                "arakoon " + cluster.name(),
                                "The cluster has no master" + (troubles.isEmpty() ? "" : "; " + some(troubles)) + ".")
                        .ofKind("no master"));
            } else if (!troubles.isEmpty()) {
                findings.add(
                        informs("arakoon " + cluster.name(), "Not every member is in step; " + some(troubles) + "."));
            }
        }
    }

    private void rabbit() {
        new TreeMap<>(survey.rabbit()).forEach((target, reading) -> {
            if (reading instanceof NotRead<RabbitState> failed) {
                findings.add(informs(target.node(), "RabbitMQ did not answer: " + failed.why() + "."));
            }
            reading.asOptional().ifPresent(state -> rabbit(target.node(), state));
        });
    }

    private void rabbit(String node, RabbitState state) {
        if (state instanceof RabbitState.Answering answering) {
            if (answering.partitioned()) {
                findings.add(informs(node, "RabbitMQ is partitioned: " + answering.partitions() + "."));
            }
            if (!answering.down().isEmpty()) {
                findings.add(informs(node, "RabbitMQ misses " + some(answering.down()) + "."));
            }
            if (!answering.alarms().isEmpty()) {
                findings.add(informs(node, "RabbitMQ has an alarm: " + some(answering.alarms()) + "."));
            }
        } else if (state instanceof RabbitState.BrokerStopped stopped) {
            findings.add(informs(node, "The broker of RabbitMQ is stopped: " + stopped.why()));
        } else if (state instanceof RabbitState.Down down) {
            findings.add(informs(node, "RabbitMQ is down: " + down.why()));
        } else if (state instanceof RabbitState.NotAllowed notAllowed) {
            findings.add(informs(node, "RabbitMQ could not be asked: " + notAllowed.why()));
        }
    }

    private static String some(Collection<String> all) {
        return Naming.some(all, NAMED);
    }
}
