package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.VPool;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.stacks.openvstorage.steps.state.RestartScope;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Standing;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Verdict;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 * the guests of one node in sequence. A guest must never run twice, so {@link GuestCopies} decides which may start. For
 * the same reason no guest is started while a node cannot be read, unless its BMC says that it is off.
 *
 * @param guests in the order of the plan
 * @param nodes all nodes of the plan, since a guest may have moved to any of them
 * @param recorded describes the guests that are no longer defined
 */
record GuestsToRestart(
        List<MachineToStart> guests, Set<Target> nodes, List<MachineToStop> recorded, List<VPool> vpools) {

    /** The consequence of skipping the guests that do not run. */
    static final String SKIPPING = "These virtual machines stay as they are; the run continues without them.";

    private static final String ABOUT_COPIES = ". Two copies of a guest can corrupt its disks. Remove the one that"
            + " should not run with virsh undefine, after shutting it down, and retry. Or skip, and decide by hand";

    /**
     * The outcome of an attempt to start the guests.
     *
     * @param hasCopy whether a guest was held because of a copy, which no further attempt changes
     */
    record Attempt(Map<Target, String> problems, boolean hasCopy) {}

    /**
     * Returns the guests of the approved restart plan. After a reboot, returns those that the run found running, which
     * may be more than planned, and those that an earlier run left off.
     */
    static GuestsToRestart of(Run run, ShutdownRecords records, RestartScope scope) {
        Cluster cluster = run.cluster();
        List<MachineToStop> recorded = records.lastSeenGuests(cluster.name());
        ShutdownPreflightResult preflightResult =
                ShutdownPreflightResult.findApprovedReboot(run).orElse(null);
        if (preflightResult == null) {
            return of(scope.plan(run), recorded, cluster.vpools());
        }
        Set<String> names = new TreeSet<>();
        records.findByRun(run.id()).machines().forEach(machine -> names.add(machine.name()));
        Optional.ofNullable(preflightResult.reboot()).ifPresent(reboot -> names.addAll(reboot.leftOff()));
        String node = preflightResult.plan().server();
        Set<Target> nodes = new TreeSet<>(OpenVStorage.targets(cluster));
        nodes.add(new Target(preflightResult.cluster(), node));
        return new GuestsToRestart(
                names.stream().map(name -> new MachineToStart(node, name)).toList(), nodes, recorded, cluster.vpools());
    }

    static GuestsToRestart of(RestartPlan plan, List<MachineToStop> recorded, List<VPool> vpools) {
        Set<Target> nodes = new TreeSet<>();
        plan.machines().forEach(guest -> nodes.add(new Target(plan.cluster(), guest.node())));
        List.of(plan.backends(), plan.masters(), plan.extras(), plan.leftAlone())
                .forEach(group -> nodes.addAll(Target.listOf(plan.cluster(), group)));
        return new GuestsToRestart(plan.machines(), nodes, recorded, vpools);
    }

    boolean isEmpty() {
        return guests.isEmpty();
    }

    /**
     * Starts each guest that does not run.
     *
     * @param sight finds out the state of the nodes that cannot be read
     * @param holdBack gets the guests that are off, and returns those that must stay off, each with the reason
     */
    Attempt start(
            VirtualMachines libvirt,
            Run run,
            Function<List<Target>, Map<Target, Sighting>> sight,
            Function<Map<Target, List<VirtualMachine>>, Map<MachineToStart, String>> holdBack) {
        Map<Target, Reading<MachineListing>> listings = listings(libvirt, run);
        List<String> unread = findUnread(listings, sight);
        Map<MachineToStart, Verdict> missing = findMissing(listings);
        Map<Target, List<VirtualMachine>> due = new TreeMap<>();
        NodeReadings.answers(listings)
                .forEach((target, listing) -> listing.machines().stream()
                        .filter(machine -> Optional.ofNullable(
                                        missing.get(new MachineToStart(target.node(), machine.name())))
                                .filter(verdict -> verdict.standing() == Standing.FREE)
                                .isPresent())
                        .forEach(machine -> due.computeIfAbsent(target, any -> new ArrayList<>())
                                .add(machine)));
        Map<MachineToStart, String> held =
                new HashMap<>(due.isEmpty() || !unread.isEmpty() ? Map.of() : holdBack.apply(due));
        List<Copy> copies = missing.values().stream()
                .filter(verdict -> verdict.standing() == Standing.HELD)
                .flatMap(verdict -> verdict.copy().stream())
                .toList();
        copies.forEach(copy -> held.put(copy.guest(), copy.phrase()));
        Map<Target, String> problems =
                onEachNode(listings, missing.keySet(), run, expected -> start(libvirt, expected, unread, held));
        Set<String> withCopy = copies.stream()
                .filter(copy -> unread.isEmpty() && copy.isCertain())
                .map(copy -> copy.guest().node())
                .collect(Collectors.toSet());
        problems.replaceAll((target, text) -> withCopy.contains(target.node()) ? text + ABOUT_COPIES : text);
        return new Attempt(problems, !withCopy.isEmpty());
    }

    /** Describes the nodes that may run guests and cannot list them. */
    private static List<String> findUnread(
            Map<Target, Reading<MachineListing>> listings, Function<List<Target>, Map<Target, Sighting>> sight) {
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
        return unread;
    }

    /** Returns the guests that neither run nor were taken over by another node. Omits the nodes that cannot be read. */
    private Map<MachineToStart, Verdict> findMissing(Map<Target, Reading<MachineListing>> listings) {
        Set<String> read = NodeReadings.answers(listings).keySet().stream()
                .map(Target::node)
                .collect(Collectors.toSet());
        Map<MachineToStart, Verdict> verdicts = new LinkedHashMap<>(new GuestCopies(listings, recorded, vpools)
                .judgeTogether(guests.stream()
                        .filter(guest -> read.contains(guest.node()))
                        .toList()));
        verdicts.values().removeIf(Verdict::isServed);
        return verdicts;
    }

    /** Checks that each guest runs. Returns the problems by node. */
    Map<Target, String> notRunning(Map<Target, Reading<MachineListing>> listings, Run run) {
        return onEachNode(listings, findMissing(listings).keySet(), run, GuestsToRestart::notRunning);
    }

    Map<Target, Reading<MachineListing>> listings(VirtualMachines libvirt, Run run) {
        return run.nodes(nodes).read(libvirt::list);
    }

    /**
     * The guests that should run on one node.
     *
     * @param names the names of those that are missing
     * @param now all guests of the node by name
     */
    private record ExpectedMachines(Target node, List<String> names, Map<String, VirtualMachine> now) {}

    private Map<Target, String> onEachNode(
            Map<Target, Reading<MachineListing>> listings,
            Set<MachineToStart> missing,
            Run run,
            Function<ExpectedMachines, List<String>> work) {
        List<Target> withGuests = nodes.stream()
                .filter(target -> guests.stream().anyMatch(guest -> guest.node().equals(target.node())))
                .toList();
        Map<Target, String> problemsByNode = new TreeMap<>();
        run.nodes(withGuests)
                .ask(target -> onNode(target, Objects.requireNonNull(listings.get(target)), missing, work))
                .forEach((target, problems) -> {
                    if (!problems.isEmpty()) {
                        problemsByNode.put(target, String.join("; ", problems));
                    }
                });
        return problemsByNode;
    }

    private static List<String> onNode(
            Target target,
            Reading<MachineListing> reading,
            Set<MachineToStart> missing,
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
        List<String> names = missing.stream()
                .filter(guest -> guest.node().equals(target.node()))
                .map(MachineToStart::name)
                .toList();
        return work.apply(new ExpectedMachines(target, names, now));
    }

    /** Gives up on the node after a start that gets no answer. The next start would hang as well. */
    private static List<String> start(
            VirtualMachines libvirt, ExpectedMachines expected, List<String> unread, Map<MachineToStart, String> held) {
        List<String> problems = new ArrayList<>();
        List<String> stopped = expected.names();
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
            } else {
                problems.add(name + " is " + machine.state().word());
            }
        }
        return problems;
    }
}
