package io.quiesce.stacks.openvstorage.steps.vms;

import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The current virtual machines of a plan's nodes.
 *
 * @param running the guests that are not stopped, by node
 * @param failed the failed reading of each node that could not be read
 * @param mayHaveNfsClients whether a node has an NFS client or could not list them. Guests of ESXi write that way
 */
public record RunningGuests(
        Map<Target, List<VirtualMachine>> running,
        Map<Target, Reading.NotRead<MachineListing>> failed,
        boolean mayHaveNfsClients) {

    /** @param leftOut nodes that are not asked: people go on without them, or they are down */
    public static RunningGuests read(ShutdownPlan plan, Predicate<String> leftOut, Run run) {
        List<Target> up = nodes(plan, leftOut);
        Map<Target, Reading<MachineListing>> readings =
                run.nodes(up).ifAny().read(target -> new VirtualMachines(run.runner()).list(target));
        Map<Target, List<VirtualMachine>> running = new TreeMap<>();
        Map<Target, Reading.NotRead<MachineListing>> failed = new TreeMap<>();
        readings.forEach((target, reading) -> {
            if (reading instanceof Reading.NotRead<MachineListing> notRead) {
                failed.put(target, notRead);
            } else if (reading instanceof Reading.Read<MachineListing> read) {
                running.put(target, VirtualMachines.notStopped(read.value().machines()));
            }
        });
        running.values().removeIf(List::isEmpty);
        boolean mayHaveNfsClients = readings.values().stream()
                .anyMatch(reading -> reading.asOptional()
                        .flatMap(listing -> listing.nfsClients().asOptional())
                        .filter(Set::isEmpty)
                        .isEmpty());
        return new RunningGuests(running, failed, mayHaveNfsClients);
    }

    /** Returns the nodes of the plan that may run guests, including those that had none when the plan was made. */
    static List<Target> nodes(ShutdownPlan plan, Predicate<String> leftOut) {
        TreeSet<String> names = new TreeSet<>();
        plan.extras().stream().map(NodeToPowerOff::node).forEach(names::add);
        plan.masters().stream().map(NodeToPowerOff::node).forEach(names::add);
        plan.machines().stream().map(MachineToStop::node).forEach(names::add);
        names.removeIf(leftOut);
        return Target.listOf(plan.cluster(), names);
    }

    /** Returns the guests that a decision covers, see {@link DrainRow#key}. */
    RunningGuests only(Set<String> keys) {
        Map<Target, List<VirtualMachine>> named = new TreeMap<>(running);
        named.replaceAll((target, onNode) -> onNode.stream()
                .filter(machine -> keys.contains(row(target, machine).key()))
                .toList());
        return new RunningGuests(named, failed, mayHaveNfsClients);
    }

    RunningGuests without(Predicate<VirtualMachine> isSpared) {
        Map<Target, List<VirtualMachine>> others = new TreeMap<>(running);
        others.replaceAll(
                (target, onNode) -> onNode.stream().filter(isSpared.negate()).toList());
        return new RunningGuests(others, failed, mayHaveNfsClients);
    }

    /** Whether the guest is not running; false if its node could not be read. */
    boolean isOff(MachineToStart guest) {
        return failed.keySet().stream().noneMatch(target -> target.node().equals(guest.node()))
                && asPlanned().stream()
                        .noneMatch(machine -> machine.node().equals(guest.node())
                                && machine.name().equals(guest.name()));
    }

    /** Why a node could not be read. */
    public Map<Target, String> notRead() {
        Map<Target, String> reasons = new TreeMap<>();
        failed.forEach((target, notRead) -> reasons.put(target, notRead.why()));
        return reasons;
    }

    /** The nodes that did not answer at all. */
    Set<String> silentNodes() {
        return failed.entrySet().stream()
                .filter(node -> node.getValue().isSilence())
                .map(node -> node.getKey().node())
                .collect(Collectors.toSet());
    }

    /**
     * Returns the nodes that are up but could not list their virtual machines, each with the reason.
     *
     * @param off the nodes asked to power off, which are ignored: their libvirt stops answering before they do
     */
    public Map<Target, String> upButUnread(Set<String> off) {
        Map<Target, String> reasons = new TreeMap<>();
        failed.forEach((target, notRead) -> {
            if (!off.contains(target.node()) && !Sighting.mayBeOff(notRead.result())) {
                reasons.put(target, notRead.why());
            }
        });
        return reasons;
    }

    /** Returns the drain rows. For an unreadable node, lists the guests that ran there when the plan was made. */
    List<DrainRow> rows(ShutdownPlan plan) {
        List<DrainRow> rows = new ArrayList<>();
        running.forEach((target, onNode) -> onNode.forEach(machine -> rows.add(row(target, machine))));
        plan.machines().stream()
                .filter(machine -> failed.containsKey(new Target(plan.cluster(), machine.node())))
                .forEach(machine -> rows.add(new DrainRow(machine.name(), machine.node(), "not known")));
        return rows;
    }

    private static DrainRow row(Target target, VirtualMachine machine) {
        return new DrainRow(machine.name(), target.node(), machine.state().word());
    }

    /** Returns the failure about the nodes that could not be read. */
    Failure failure(String step, String whatSkipMeans) {
        return Failures.onNodes(NO_ANSWER, step, notRead(), whatSkipMeans).withSilent(silentNodes());
    }

    public List<MachineToStop> asPlanned() {
        List<MachineToStop> machines = new ArrayList<>();
        running.forEach(
                (target, onNode) -> onNode.forEach(machine -> machines.add(MachineToStop.of(target.node(), machine))));
        return machines;
    }
}
