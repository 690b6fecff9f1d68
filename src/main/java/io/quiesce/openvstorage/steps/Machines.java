package io.quiesce.openvstorage.steps;

import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.openvstorage.ShutdownPlan.NodeEntry;
import io.quiesce.openvstorage.VirtualMachine;
import io.quiesce.openvstorage.VirtualMachines;
import io.quiesce.openvstorage.VirtualMachines.Listed;
import io.quiesce.steps.Drains;
import io.quiesce.steps.Failures;
import io.quiesce.steps.Sighting;
import io.quiesce.work.Failure;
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
 * @param running the machines that are not stopped, by node
 * @param failed the failed reading of each node that could not be read
 */
record Machines(Map<Target, List<VirtualMachine>> running, Map<Target, Reading.NotRead<Listed>> failed) {

    /** @param leftOut nodes that are not asked: people go on without them, or they are down */
    static Machines read(ShutdownPlan plan, Predicate<String> leftOut, CommandRunner runner, FanOut fanOut) {
        List<Target> up = nodes(plan).stream()
                .filter(target -> !leftOut.test(target.node()))
                .toList();
        Map<Target, Reading<Listed>> readings =
                up.isEmpty() ? Map.of() : fanOut.over(up, target -> new VirtualMachines(runner).list(target));
        Map<Target, List<VirtualMachine>> running = new TreeMap<>();
        Map<Target, Reading.NotRead<Listed>> failed = new TreeMap<>();
        readings.forEach((target, reading) -> {
            if (reading instanceof Reading.NotRead<Listed> notRead) {
                failed.put(target, notRead);
            }
            reading.asOptional().ifPresent(listed -> {
                List<VirtualMachine> notStopped = VirtualMachines.notStopped(listed.machines());
                if (!notStopped.isEmpty()) {
                    running.put(target, notStopped);
                }
            });
        });
        return new Machines(running, failed);
    }

    /** Every node of the plan may run virtual machines. */
    private static List<Target> nodes(ShutdownPlan plan) {
        TreeSet<String> names = new TreeSet<>();
        plan.extras().stream().map(NodeEntry::node).forEach(names::add);
        plan.masters().stream().map(NodeEntry::node).forEach(names::add);
        plan.machines().stream().map(ShutdownPlan.Machine::node).forEach(names::add);
        return names.stream().map(name -> new Target(plan.cluster(), name)).toList();
    }

    Machines only(Set<String> names) {
        Map<Target, List<VirtualMachine>> named = new TreeMap<>(running);
        named.replaceAll((target, onNode) -> onNode.stream()
                .filter(machine -> names.contains(machine.name()))
                .toList());
        return new Machines(named, failed);
    }

    /** Why a node could not be read. */
    Map<Target, String> notRead() {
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
    Map<Target, String> notKnown(Set<String> off) {
        Map<Target, String> reasons = new TreeMap<>();
        failed.forEach((target, notRead) -> {
            if (!off.contains(target.node()) && !Sighting.mayBeOff(notRead.result())) {
                reasons.put(target, notRead.why());
            }
        });
        return reasons;
    }

    /** Returns the drain rows. For an unreadable node, lists the machines that ran there when the plan was made. */
    List<Drains.Row> rows(ShutdownPlan plan) {
        List<Drains.Row> rows = new ArrayList<>();
        running.forEach((target, onNode) -> onNode.forEach(machine -> rows.add(
                new Drains.Row(machine.name(), target.node(), machine.state().word()))));
        plan.machines().stream()
                .filter(machine -> failed.containsKey(new Target(plan.cluster(), machine.node())))
                .forEach(machine -> rows.add(new Drains.Row(machine.name(), machine.node(), "not known")));
        return rows;
    }

    /** Returns the failure about the nodes that could not be read. */
    Failure failure(String step, String whatSkipMeans) {
        return Failures.onNodes(step, notRead(), whatSkipMeans).withSilent(silentNodes());
    }

    List<ShutdownPlan.Machine> asPlanned() {
        List<ShutdownPlan.Machine> machines = new ArrayList<>();
        running.forEach((target, onNode) -> onNode.forEach(machine -> machines.add(new ShutdownPlan.Machine(
                target.node(), machine.name(), machine.state().word(), machine.autostart()))));
        return machines;
    }
}
