package io.quiesce.stacks.openvstorage.steps.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.run.lock.Memo;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state that a shutdown found, and its progress. The restart is planned from this record.
 *
 * @param machines the virtual machines that ran before the first was asked to stop, with their autostart flags
 * @param roles the role that each running node reported; empty until just before the first power-off
 * @param services the units that ran on each node
 * @param known the problems that existed before the shutdown, see {@link io.quiesce.stacks.openvstorage.plan.PreflightReadings#problemKeys}
 * @param flushed whether flush snapshots still need deleting. Set before the first is made. Cleared once all are
 *     deleted, except those that people left out
 * @param leftOut the objects that the run goes on without: volumes as {@code vpool/id}, nodes and vPools by name. Stored
 *     are those that the plan leaves out; {@link ShutdownRecords} adds what people skipped
 * @param stopped the nodes that went down, in the order in which they were seen down
 */
public record ShutdownRecord(
        List<MachineToStop> machines,
        Map<String, String> roles,
        Map<String, List<String>> services,
        List<String> known,
        boolean flushed,
        List<String> leftOut,
        List<Stopped> stopped,
        SecondFlushState secondFlush,
        FlushProgress progress) {

    public static final ShutdownRecord EMPTY = new ShutdownRecord(
            List.of(),
            Map.of(),
            Map.of(),
            List.of(),
            false,
            List.of(),
            List.of(),
            SecondFlushState.NOT_DUE,
            FlushProgress.NONE);

    public static final Memo<ShutdownRecord> MEMO = new Memo<>("shutdown", new TypeReference<>() {}, EMPTY);

    /** A node that went down, and when that was seen. */
    public record Stopped(String node, Instant at) {}

    public ShutdownRecord {
        machines = List.copyOf(machines);
        roles = Map.copyOf(roles);
        services = Map.copyOf(services);
        known = List.copyOf(known);

        leftOut = List.copyOf(leftOut);
        stopped = List.copyOf(stopped);
        // older records lack these fields
        secondFlush = secondFlush == null ? SecondFlushState.NOT_DUE : secondFlush;
        progress = progress == null ? FlushProgress.NONE : progress;
    }

    /** Adds running guests. A guest that is already recorded keeps its first entry. */
    public ShutdownRecord withMachines(List<MachineToStop> running) {
        Map<String, MachineToStop> all = new TreeMap<>();
        running.forEach(machine -> all.put(machine.node() + "/" + machine.name(), machine));
        machines.forEach(machine -> all.put(machine.node() + "/" + machine.name(), machine));
        return new ShutdownRecord(
                List.copyOf(all.values()), roles, services, known, flushed, leftOut, stopped, secondFlush, progress);
    }

    /**
     * Adds the nodes and guests that an earlier, abandoned shutdown had already stopped. Adds a guest only if its node
     * has a recorded role and this run found no guest of that name running.
     */
    ShutdownRecord withStoppedBefore(ShutdownRecord earlier) {
        ShutdownRecord all = withNodesOf(earlier, node -> true);
        return all.withMachines(all.notRunningElsewhere(earlier.machines).stream()
                .filter(machine -> all.roles.containsKey(machine.node()))
                .toList());
    }

    /**
     * Drops an earlier guest if this record lists one of the same name on any node. A guest that has moved must not run
     * twice.
     */
    private List<MachineToStop> notRunningElsewhere(List<MachineToStop> earlier) {
        return earlier.stream()
                .filter(machine -> machines.stream().noneMatch(ran -> ran.name().equals(machine.name())))
                .toList();
    }

    /** Adds the nodes that the earlier run took down and this run did not see up, with the facts recorded then. */
    ShutdownRecord withNodesOf(ShutdownRecord earlier, Predicate<String> isWanted) {
        List<Stopped> down = earlier.stopped.stream()
                .filter(stop -> isWanted.test(stop.node()))
                .filter(stop -> earlier.roles.containsKey(stop.node()) && !roles.containsKey(stop.node()))
                .toList();
        if (down.isEmpty()) {
            return this;
        }
        Map<String, String> allRoles = new TreeMap<>(roles);
        Map<String, List<String>> allServices = new TreeMap<>(services);
        List<String> allKnown = new ArrayList<>(known);
        if (roles.values().stream().allMatch(OpenVStorage.BACKEND.word()::equals)) {
            // with only the backend up, this run could not see which volumes were missing
            allKnown.addAll(earlier.known);
        }
        for (Stopped stop : down) {
            String node = stop.node();
            allRoles.put(node, earlier.roles.getOrDefault(node, ""));
            allServices.put(node, earlier.services.getOrDefault(node, List.of()));
            allKnown.removeIf(key -> key.startsWith(node + "/"));
            earlier.known.stream().filter(key -> key.startsWith(node + "/")).forEach(allKnown::add);
        }
        List<Stopped> order = new ArrayList<>(down);
        order.addAll(stopped);
        return new ShutdownRecord(
                machines, allRoles, allServices, allKnown, flushed, leftOut, order, secondFlush, progress);
    }

    /** Adds the stops of a later run: a single node, or the guests of an abandoned run. */
    ShutdownRecord withStoppedLater(ShutdownRecord later) {
        List<Stopped> order = new ArrayList<>(stopped);
        later.stopped.stream().filter(stop -> !isStopped(stop.node())).forEach(order::add);
        return new ShutdownRecord(
                        later.machines, roles, services, known, flushed, leftOut, order, secondFlush, progress)
                .withMachines(later.notRunningElsewhere(machines));
    }

    public ShutdownRecord withCluster(
            Map<String, String> newRoles, Map<String, List<String>> newServices, List<String> newKnown) {
        return new ShutdownRecord(
                machines, newRoles, newServices, newKnown, flushed, leftOut, stopped, secondFlush, progress);
    }

    public ShutdownRecord withFlushed(boolean now) {
        return new ShutdownRecord(machines, roles, services, known, now, leftOut, stopped, secondFlush, progress);
    }

    public ShutdownRecord withSecondFlush(SecondFlushState now) {
        return new ShutdownRecord(machines, roles, services, known, flushed, leftOut, stopped, now, progress);
    }

    public ShutdownRecord withProgress(FlushProgress now) {
        return new ShutdownRecord(machines, roles, services, known, flushed, leftOut, stopped, secondFlush, now);
    }

    ShutdownRecord withoutMachines(Predicate<MachineToStart> isDropped) {
        List<MachineToStop> left = machines.stream()
                .filter(machine -> !isDropped.test(machine.toStart()))
                .toList();
        return new ShutdownRecord(left, roles, services, known, flushed, leftOut, stopped, secondFlush, progress);
    }

    public ShutdownRecord withMachinesUnlessMoved(List<MachineToStop> earlier) {
        return withMachines(notRunningElsewhere(earlier));
    }

    public ShutdownRecord withLeftOut(List<String> objects) {
        Set<String> all = new LinkedHashSet<>(leftOut);
        all.addAll(objects);
        return new ShutdownRecord(
                machines, roles, services, known, flushed, List.copyOf(all), stopped, secondFlush, progress);
    }

    public ShutdownRecord withStopped(String node, Instant at) {
        if (isStopped(node)) {
            return this;
        }
        List<Stopped> all = new ArrayList<>(stopped);
        all.add(new Stopped(node, at));
        return new ShutdownRecord(machines, roles, services, known, flushed, leftOut, all, secondFlush, progress);
    }

    /** Whether every node that was up is stopped or left out, apart from backend nodes. */
    @JsonIgnore
    public boolean isWhole() {
        return !roles.isEmpty()
                && roles.entrySet().stream()
                        .filter(node -> !node.getValue().equals(OpenVStorage.BACKEND.word()))
                        .allMatch(node -> isStopped(node.getKey()) || leftOut.contains(node.getKey()));
    }

    /** Like {@link #known}. A node that was left out and did not answer counts as missing, like one that was off. */
    List<String> knownWithSilentNodes() {
        Stream<String> silent =
                leftOut.stream().filter(name -> !roles.isEmpty() && !roles.containsKey(name) && !name.contains("/"));
        return Stream.concat(known.stream(), silent.flatMap(node -> Problem.keysOfMissing(node).stream()))
                .distinct()
                .toList();
    }

    /** Whether a single node was stopped. Such a run records no roles, because the environment keeps running. */
    boolean isOfOneServer() {
        return roles.isEmpty() && !stopped.isEmpty();
    }

    /** Whether virtual machines were stopped, or about to be, and the run ended before any node went off. */
    boolean isBrokenOffEarly() {
        return roles.isEmpty() && stopped.isEmpty() && !machines.isEmpty();
    }

    public boolean isStopped(String node) {
        return stoppedNodes().contains(node);
    }

    public List<String> stoppedNodes() {
        return stopped.stream().map(Stopped::node).toList();
    }
}
