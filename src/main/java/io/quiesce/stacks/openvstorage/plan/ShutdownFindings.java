package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Reading.Read;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.ArakoonCensus;
import io.quiesce.stacks.openvstorage.node.ArakoonCluster;
import io.quiesce.stacks.openvstorage.node.ArakoonMember;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.ReleaseEra;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import io.quiesce.stacks.openvstorage.vms.CopyCode;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Makes the pre-flight findings for a shutdown, of the whole environment or of one node. Pure. */
public final class ShutdownFindings {

    private final PreflightReadings preflight;

    private final List<Finding> findings = new ArrayList<>();

    private ShutdownFindings(PreflightReadings preflight) {
        this.preflight = preflight;
    }

    /**
     * Returns all findings, the most severe first. {@code HostCheck} checks identity and clock for all stacks.
     *
     * @param explained the volumes that get findings of their own, because their node is off
     * @param needsMaster false if only the backend is left to shut down
     */
    public static List<Finding> find(PreflightReadings preflight, Set<String> explained, boolean needsMaster) {
        ShutdownFindings rules = new ShutdownFindings(preflight);
        rules.checkNodes(
                OpenVStorage.targets(preflight.cluster()),
                preflight.volumeSample().without(explained));
        if (needsMaster) {
            rules.checkThatAMasterExists();
        }
        rules.checkArakoon();
        rules.checkRabbitMq();
        return rules.findings.stream().sorted().distinct().toList();
    }

    /** Judges one node by itself. {@link NodeStopFindings} checks whether the other nodes can do without it. */
    static List<Finding> findForNode(PreflightReadings preflight, Target nodeToStop) {
        ShutdownFindings rules = new ShutdownFindings(preflight);
        rules.checkNodes(List.of(nodeToStop), preflight.ownVolumes(nodeToStop));
        return rules.findings;
    }

    private void checkNodes(List<Target> leaving, VolumeSample volumes) {
        for (Target target : leaving) {
            checkAnswer(target);
            preflight.factsOf(target).ifPresent(facts -> checkFacts(target.node(), facts));
            checkDaemons(target);
            checkMachines(target);
            findings.addAll(CopyCode.findOfOpenStack(preflight.machinesToStop(target).stream()
                    .map(guest -> MachineToStop.of(target.node(), guest))
                    .toList()));
        }
        countRunningMachines(leaving);
        findings.addAll(VPoolFindings.find(preflight, leaving, volumes));
    }

    private void checkAnswer(Target target) {
        Reading<NodeFacts> reading = preflight.nodes().get(target);
        if (preflight.off().contains(target)) {
            findings.add(needsConsent(target.node(), ShutdownCode.OFF_ALREADY));
        } else if (reading == null) {
            findings.add(blocks(target.node(), ShutdownCode.NOT_PROBED));
        } else if (reading instanceof NotRead<NodeFacts> failed) {
            findings.add(blocks(target.node(), ShutdownCode.NODE_UNREAD, failed.why()));
        }
    }

    private void checkFacts(String node, NodeFacts facts) {
        checkRelease(node, facts);
        facts.rootFreePercent().ifPresent(free -> checkRootDisk(node, free));
        facts.unreadable().values().forEach(why -> findings.add(informs(node, ShutdownCode.PROBE_UNREADABLE, why)));
        checkServices(node, facts.services());
        checkVPoolsAreInInventory(node, facts);
        checkMounts(node, facts);
        preflight.cluster().node(node).ifPresent(inInventory -> checkRole(inInventory, facts));
    }

    private void checkDaemons(Target target) {
        for (Reading<?> status :
                preflight.daemons().getOrDefault(target, Map.of()).values()) {
            if (status instanceof NotRead<?> failed
                    && preflight.withRole(OpenVStorage.MASTER).contains(target)) {
                findings.add(informs(target.node(), ShutdownCode.PROBE_UNREADABLE, failed.why()));
            }
        }
    }

    private void checkRelease(String node, NodeFacts facts) {
        if (facts.era() == ReleaseEra.UNKNOWN) {
            findings.add(blocks(node, facts.hasEtcd() ? ShutdownCode.ETCD_RELEASE : ShutdownCode.UNKNOWN_RELEASE));
        }
    }

    private void checkRootDisk(String node, int freePercent) {
        if (freePercent < NodeFacts.ROOT_FREE_PERCENT) {
            findings.add(informs(node, ShutdownCode.LITTLE_SPACE, freePercent));
        }
    }

    private void checkServices(String node, List<ServiceUnit> units) {
        List<String> down = units.stream()
                .filter(unit -> !unit.running())
                .map(unit -> unit.name() + " (" + unit.state() + ")")
                .toList();
        if (!down.isEmpty()) {
            findings.add(informs(node, ShutdownCode.SERVICES_DOWN, down));
        }
    }

    private void checkVPoolsAreInInventory(String node, NodeFacts facts) {
        for (String vpool : facts.servedVPools()) {
            if (preflight.cluster().vpools().stream().map(VPool::name).noneMatch(vpool::equals)) {
                findings.add(needsConsent(node, ShutdownCode.VPOOL_NOT_IN_INVENTORY, vpool));
            }
        }
    }

    private void checkMounts(String node, NodeFacts facts) {
        facts.vpools().forEach((vpool, mount) -> {
            if (mount != MountStatus.MOUNTED && mount != MountStatus.UNKNOWN && facts.serves(vpool)) {
                ShutdownCode code =
                        mount == MountStatus.STALE ? ShutdownCode.VPOOL_STALE : ShutdownCode.VPOOL_NOT_MOUNTED;
                findings.add(informs(node, code, vpool));
            }
        });
    }

    private void checkRole(Node node, NodeFacts facts) {
        if (facts.role().isEmpty()) {
            findings.add(blocks(node.name(), ShutdownCode.UNKNOWN_ROLE, facts.roleSource()));
        } else if (!node.roles().contains(facts.role().get())) {
            List<String> roles = node.roles().stream().map(Role::word).sorted().toList();
            findings.add(needsConsent(
                    node.name(),
                    ShutdownCode.OTHER_ROLE,
                    roles,
                    facts.role().get().word(),
                    facts.roleSource()));
        }
    }

    private void checkThatAMasterExists() {
        if (preflight.withRole(OpenVStorage.MASTER).isEmpty()) {
            findings.add(blocks(preflight.cluster().name(), ShutdownCode.NO_MASTER));
        }
    }

    private void checkMachines(Target target) {
        Reading<MachineListing> reading = preflight.machines().get(target);
        if (reading instanceof NotRead<MachineListing> failed) {
            findings.add(blocks(target.node(), ShutdownCode.VMS_UNREAD, failed.why()));
        } else if (reading instanceof Read<MachineListing> listed) {
            if (!listed.value().libvirt()) {
                findings.add(informs(target.node(), ShutdownCode.NO_VIRSH));
            }
            listed.value().machines().forEach(machine -> checkMachine(target.node(), machine));
        }
    }

    private void checkMachine(String node, VirtualMachine machine) {
        if (machine.isTransient()) {
            findings.add(needsConsent(node, ShutdownCode.VM_TRANSIENT, machine.name()));
        }
        if (machine.managedSave()) {
            findings.add(needsConsent(node, ShutdownCode.VM_SAVED_TO_DISK, machine.name()));
        }
        switch (machine.state()) {
            case PAUSED, PMSUSPENDED, CRASHED, IDLE, NO_STATE ->
                findings.add(needsConsent(
                        node,
                        ShutdownCode.VM_CANNOT_BE_ASKED,
                        machine.name(),
                        machine.state().word()));
            case IN_SHUTDOWN -> findings.add(informs(node, ShutdownCode.VM_SHUTTING_DOWN, machine.name()));
            case RUNNING, SHUT_OFF -> {}
        }
    }

    private void countRunningMachines(List<Target> leaving) {
        int running = leaving.stream()
                .mapToInt(node -> preflight.machinesToStop(node).size())
                .sum();
        if (running > 0) {
            findings.add(informs(preflight.cluster().name(), ShutdownCode.VMS_RUN, running));
        }
    }

    private void checkArakoon() {
        NodeReadings.failures(preflight.arakoon())
                .forEach((target, why) -> findings.add(needsConsent(target.node(), ShutdownCode.ARAKOON_UNREAD, why)
                        .withKind("arakoon")));
        ArakoonCensus.count(preflight.cluster(), preflight.nodes(), preflight.arakoon())
                .forEach(this::checkMembers);
    }

    /** Skips members that did not answer: another finding reports their nodes. */
    private void checkMembers(ArakoonCluster arakoon) {
        String subject = "arakoon " + arakoon.name();
        Set<String> troubles = arakoon.unhealthyMembers()
                .filter(member -> member.state().isPresent())
                .map(ArakoonMember::troubleSentence)
                .collect(Collectors.toCollection(TreeSet::new));
        if (arakoon.master().isEmpty()) {
            findings.add(needsConsent(subject, ShutdownCode.ARAKOON_WITHOUT_MASTER, troubles)
                    .withKind("no master"));
        } else if (!troubles.isEmpty()) {
            findings.add(informs(subject, ShutdownCode.ARAKOON_OUT_OF_STEP, troubles));
        }
    }

    /** Adds only notes, because no state of RabbitMQ prevents a shutdown. */
    private void checkRabbitMq() {
        preflight.rabbit().forEach((target, state) -> findings.addAll(RabbitFindings.find(target.node(), state)));
    }
}
