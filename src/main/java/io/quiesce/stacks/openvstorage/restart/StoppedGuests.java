package io.quiesce.stacks.openvstorage.restart;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the virtual machines that a run has stopped, and that run on no node now. Pure. */
public final class StoppedGuests {

    private static final int NAMED = 3;

    private StoppedGuests() {}

    /**
     * @param stopped the guests that the next restart would start
     * @param listings the guests of each node that answers on SSH
     */
    public static CheckResult check(
            String cluster,
            List<MachineToStart> stopped,
            Map<Target, Reading<MachineListing>> listings,
            Remedy restart) {
        Set<String> running = NodeReadings.answers(listings).values().stream()
                .flatMap(listing -> listing.machines().stream())
                .filter(machine -> machine.state().runs())
                .map(VirtualMachine::name)
                .collect(Collectors.toSet());
        List<MachineToStart> off = stopped.stream()
                .filter(machine -> !running.contains(machine.name()))
                .toList();
        CheckReport report = new CheckReport("Virtual machines", cluster);
        if (off.isEmpty()) {
            return report.build(CheckStatus.OK, "The virtual machines that a run stopped are running again.");
        }
        off.stream()
                .collect(Collectors.groupingBy(MachineToStart::node, TreeMap::new, Collectors.toList()))
                .forEach((node, its) -> report.node(node, names(its) + " stopped"));
        off.forEach(machine -> report.object(machine.name(), "on " + machine.node()));
        NodeReadings.failures(listings).forEach((node, why) -> report.line(node.node() + ": " + why));
        String sentence =
                Naming.verb(off.size(), "The virtual machine %s is stopped.", "The virtual machines %s are stopped.");
        return report.remedy(restart)
                .advice(Naming.verb(off.size(), "Start it.", "Start them."))
                .build(CheckStatus.WARNING, sentence.formatted(names(off)));
    }

    /** Whether the guest runs, has moved to another node, or was deleted. A node that could not be read proves nothing. */
    public static boolean needsNoStart(MachineToStart guest, Map<Target, Reading<MachineListing>> listings) {
        Map<Target, MachineListing> read = NodeReadings.answers(listings);
        Set<String> activeUuids = read.values().stream()
                .flatMap(listing -> listing.machines().stream())
                .filter(machine -> machine.state().runs())
                .flatMap(machine -> machine.uuid().stream())
                .collect(Collectors.toSet());
        return read.entrySet().stream()
                .filter(node -> node.getKey().node().equals(guest.node())
                        && node.getValue().libvirt())
                .anyMatch(node -> node.getValue().machines().stream()
                        .filter(machine -> machine.name().equals(guest.name()))
                        .allMatch(machine -> machine.state().runs()
                                || machine.uuid().filter(activeUuids::contains).isPresent()));
    }

    private static String names(List<MachineToStart> machines) {
        return Naming.firstFew(machines.stream().map(MachineToStart::name).toList(), NAMED);
    }
}
