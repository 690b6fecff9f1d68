package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.restart.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RestartPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Starts and checks the virtual machines that ran before the shutdown, and no others. Nodes are handled in parallel,
 * the guests of one node in sequence. A guest that has moved and is active on another node is left alone. That guest is
 * still defined on its old node, and must never run twice. For the same reason no guest is started while a node cannot
 * be read, unless its BMC says that it is off.
 *
 * @param byNode the names of the guests, by the node that they ran on
 * @param nodes all nodes of the plan, since a guest may have moved to any of them
 */
record GuestsToRestart(Map<Target, List<String>> byNode, Set<Target> nodes) {

    /** The consequence of skipping the guests that do not run. */
    static final String SKIPPING = "These virtual machines stay as they are; the run continues without them.";

    /**
     * Returns the guests of the approved restart plan. After a reboot, returns those that the run found running, which
     * may be more than planned, and those that an earlier run left off.
     */
    static GuestsToRestart of(StepContext context, ShutdownRecords records) {
        ShutdownPreflightResult preflightResult =
                ShutdownPreflightResult.findApprovedReboot(context).orElse(null);
        if (preflightResult == null) {
            return of(context.approvedPlan(RestartPreflightResult.class).plan());
        }
        Set<String> names = new TreeSet<>();
        records.findByRun(context.runId()).machines().forEach(machine -> names.add(machine.name()));
        Optional.ofNullable(preflightResult.reboot()).ifPresent(reboot -> names.addAll(reboot.leftOff()));
        Target node =
                new Target(preflightResult.cluster(), preflightResult.plan().server());
        return new GuestsToRestart(
                names.isEmpty() ? Map.of() : Map.of(node, List.copyOf(names)),
                new TreeSet<>(OpenVStorage.targets(context.cluster())));
    }

    static GuestsToRestart of(RestartPlan plan) {
        Map<Target, List<String>> byNode = new TreeMap<>();
        for (MachineToStart machine : plan.machines()) {
            Target node = new Target(plan.cluster(), machine.node());
            byNode.computeIfAbsent(node, any -> new ArrayList<>()).add(machine.name());
        }
        Set<Target> nodes = new TreeSet<>(byNode.keySet());
        List.of(plan.backends(), plan.masters(), plan.extras(), plan.leftAlone())
                .forEach(group -> nodes.addAll(Target.listOf(plan.cluster(), group)));
        return new GuestsToRestart(byNode, nodes);
    }

    boolean isEmpty() {
        return byNode.isEmpty();
    }

    /**
     * Starts each guest that does not run. Returns the problems by node.
     *
     * @param sight finds out the state of the nodes that cannot be read
     * @param holdBack gets the guests that are off, and returns those that must stay off, each with the reason
     */
    Map<Target, String> start(
            VirtualMachines libvirt,
            FanOut fanOut,
            Function<List<Target>, Map<Target, Sighting>> sight,
            Function<Map<Target, List<String>>, Map<MachineToStart, String>> holdBack) {
        Map<Target, Reading<MachineListing>> listings = listings(libvirt, fanOut);
        List<Target> notListed = listings.entrySet().stream()
                .filter(listing -> listing.getValue() instanceof Reading.NotRead<?>)
                .map(Map.Entry::getKey)
                .toList();
        List<String> unread = new ArrayList<>();
        if (!notListed.isEmpty()) {
            sight.apply(notListed).forEach((target, sighting) -> {
                if (!sighting.isProvedOff()) {
                    String why = sighting.answers() ? "its guests cannot be listed" : sighting.silence();
                    unread.add("%s (%s)".formatted(target.node(), why));
                }
            });
        }
        Map<Target, List<String>> due = new TreeMap<>();
        byNode.forEach((target, names) -> Objects.requireNonNull(listings.get(target)).asOptional().stream()
                .flatMap(listing -> listing.machines().stream())
                .filter(machine ->
                        names.contains(machine.name()) && !machine.state().runs())
                .forEach(machine ->
                        due.computeIfAbsent(target, any -> new ArrayList<>()).add(machine.name())));
        Map<MachineToStart, String> held = due.isEmpty() || !unread.isEmpty() ? Map.of() : holdBack.apply(due);
        return onEachNode(listings, fanOut, expected -> start(libvirt, expected, unread, held));
    }

    /** Checks that each guest runs. Returns the problems by node. */
    Map<Target, String> notRunning(Map<Target, Reading<MachineListing>> listings, FanOut fanOut) {
        return onEachNode(listings, fanOut, GuestsToRestart::notRunning);
    }

    Map<Target, Reading<MachineListing>> listings(VirtualMachines libvirt, FanOut fanOut) {
        return fanOut.runOnEach(nodes, target -> Reading.readable(() -> libvirt.list(target)));
    }

    /**
     * The guests that should run on one node.
     *
     * @param names their names, without the guests that have moved
     * @param now all guests of the node by name
     */
    private record ExpectedMachines(Target node, List<String> names, Map<String, VirtualMachine> now) {}

    private Map<Target, String> onEachNode(
            Map<Target, Reading<MachineListing>> listings,
            FanOut fanOut,
            Function<ExpectedMachines, List<String>> work) {
        Set<String> activeUuids = new HashSet<>();
        for (Reading<MachineListing> listing : listings.values()) {
            if (listing instanceof Reading.Read<MachineListing> read) {
                VirtualMachines.notStopped(read.value().machines())
                        .forEach(machine -> machine.uuid().ifPresent(activeUuids::add));
            }
        }
        Map<Target, String> problemsByNode = new TreeMap<>();
        fanOut.runOnEach(
                        byNode.keySet(),
                        target -> onNode(target, Objects.requireNonNull(listings.get(target)), activeUuids, work))
                .forEach((target, problems) -> {
                    if (!problems.isEmpty()) {
                        problemsByNode.put(target, String.join("; ", problems));
                    }
                });
        return problemsByNode;
    }

    private List<String> onNode(
            Target target,
            Reading<MachineListing> reading,
            Set<String> activeUuids,
            Function<ExpectedMachines, List<String>> work) {
        if (reading instanceof Reading.NotRead<MachineListing> failed) {
            return List.of(failed.why());
        }
        MachineListing listed = reading.orElseThrow();
        if (!listed.libvirt()) {
            return List.of("there is no virsh on the node");
        }
        Map<String, VirtualMachine> now = new TreeMap<>();
        listed.machines().forEach(machine -> now.put(machine.name(), machine));
        List<String> names = new ArrayList<>(byNode.getOrDefault(target, List.of()));
        for (VirtualMachine machine : now.values()) {
            if (machine.stopped()
                    && machine.uuid().filter(activeUuids::contains).isPresent()) {
                names.removeIf(machine.name()::equals);
            }
        }
        return work.apply(new ExpectedMachines(target, names, now));
    }

    /** Gives up on the node after a start that gets no answer. The next start would hang as well. */
    private static List<String> start(
            VirtualMachines libvirt, ExpectedMachines expected, List<String> unread, Map<MachineToStart, String> held) {
        List<String> problems = new ArrayList<>();
        List<String> stopped = expected.names().stream()
                .filter(name -> Optional.ofNullable(expected.now().get(name))
                        .filter(machine -> machine.state().runs())
                        .isEmpty())
                .toList();
        if (!unread.isEmpty() && !stopped.isEmpty()) {
            return List.of(
                    "%s %s not started, since no BMC confirms that %s %s off. A guest must never run twice. Retry once that has changed, or skip and start them by hand"
                            .formatted(
                                    Naming.all(stopped),
                                    Naming.verb(stopped.size(), "was", "were"),
                                    Naming.all(unread),
                                    Naming.verb(unread.size(), "is", "are")));
        }
        Map<String, List<String>> byReason = stopped.stream()
                .collect(Collectors.groupingBy(
                        name -> held.getOrDefault(
                                new MachineToStart(expected.node().node(), name), ""),
                        TreeMap::new,
                        Collectors.toList()));
        List<String> free = Objects.requireNonNullElse(byReason.remove(""), List.of());
        byReason.forEach((why, names) -> problems.add("%s, so %s %s not started"
                .formatted(why, Naming.all(names), Naming.verb(names.size(), "was", "were"))));
        for (String name : free) {
            Reading<MachineStart> start = Reading.readable(() -> libvirt.start(expected.node(), name));
            if (start instanceof Reading.NotRead<MachineStart> failed) {
                problems.add(name + ": " + failed.why() + "; no other was tried after it");
                return problems;
            }
            start.orElseThrow().obstacle().ifPresent(why -> problems.add(name + " " + why));
        }
        return problems;
    }

    private static List<String> notRunning(ExpectedMachines expected) {
        List<String> problems = new ArrayList<>();
        for (String name : expected.names()) {
            VirtualMachine machine = expected.now().get(name);
            if (machine == null) {
                problems.add(name + " no longer exists");
            } else if (!machine.state().runs()) {
                problems.add(name + " is " + machine.state().word());
            }
        }
        return problems;
    }
}
