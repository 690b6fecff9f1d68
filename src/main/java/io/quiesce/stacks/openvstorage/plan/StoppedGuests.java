package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the virtual machines that a run has stopped, and that have neither run again nor moved. Pure. */
public final class StoppedGuests {

    private static final int NAMED = 3;

    private StoppedGuests() {}

    /**
     * @param stopped the guests that the next restart would start
     * @param unread why a node that answers on SSH could not list its guests
     */
    public static CheckResult check(
            String cluster,
            List<MachineToStart> stopped,
            GuestCopies copies,
            Map<Target, String> unread,
            Remedy restart) {
        List<MachineToStart> off = stopped.stream()
                .filter(guest -> !copies.judge(guest).isServed())
                .toList();
        CheckReport report = new CheckReport("Virtual machines", cluster);
        if (off.isEmpty()) {
            return report.build(CheckStatus.OK, "The virtual machines that a run stopped are running again.");
        }
        off.stream()
                .collect(Collectors.groupingBy(MachineToStart::node, TreeMap::new, Collectors.toList()))
                .forEach((node, its) -> report.node(node, names(its) + " stopped"));
        off.forEach(machine -> report.object(machine.name(), "on " + machine.node()));
        unread.forEach((node, why) -> report.line(node.node() + ": " + why));
        List<Copy> running = off.stream()
                .flatMap(guest -> copies.judge(guest).copy().stream())
                .filter(Copy::isCertain)
                .toList();
        running.forEach(copy -> report.line(copy.guest().name() + " has a copy: " + copy.phrase()));
        String sentence =
                Naming.verb(off.size(), "The virtual machine %s is stopped.", "The virtual machines %s are stopped.");
        return report.remedy(restart)
                .advice(
                        running.isEmpty()
                                ? Naming.verb(off.size(), "Start it.", "Start them.")
                                : "Start no guest whose copy runs. Remove one of the two with virsh undefine.")
                .build(CheckStatus.WARNING, sentence.formatted(names(off)));
    }

    private static String names(List<MachineToStart> machines) {
        return Naming.firstFew(machines.stream().map(MachineToStart::name).toList(), NAMED);
    }
}
