package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.StackPlan;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The plan of a shutdown, node by node. It stops the guests and flushes the pools. Then it powers off the extras
 * together, the masters one by one and, on request, the backends. A plan for one node touches no other node.
 *
 * @param server the one node to stop; empty for a shutdown of the whole environment
 * @param machines the virtual machines to stop, with the details that the restart needs
 * @param pools which node flushes which vPool, and the volumes it owned when the plan was made
 * @param notFlushed volumes that currently cannot be flushed; a person is asked about them again at the flush
 * @param extras powered off together
 * @param masters powered off one by one in this order; the restart uses the reverse order
 * @param backends powered off together at the end; empty if they stay on
 * @param unknown nodes that are not off, but did not answer or reported no role or machine id. A plan with such a node
 *     cannot be approved.
 * @param disks the display name of each volume, by {@code vpool/id}; affects neither the actions nor the hash
 * @param leftOut the nodes and vPools that a person excluded at the start, and their volumes as {@code vpool/id}
 */
public record ShutdownPlan(
        String cluster,
        String server,
        List<MachineToStop> machines,
        List<PoolToFlush> pools,
        List<Unflushed> notFlushed,
        List<NodeToPowerOff> extras,
        List<NodeToPowerOff> masters,
        List<NodeToPowerOff> backends,
        List<String> unknown,
        Map<String, String> disks,
        List<String> leftOut)
        implements StackPlan {

    public ShutdownPlan {
        machines = List.copyOf(machines);
        pools = List.copyOf(pools);
        notFlushed = List.copyOf(notFlushed);
        extras = List.copyOf(extras);
        masters = List.copyOf(masters);
        backends = List.copyOf(backends);
        unknown = List.copyOf(unknown);
        // older plans lack these two fields
        disks = disks == null ? Map.of() : Map.copyOf(disks);
        leftOut = leftOut == null ? List.of() : List.copyOf(leftOut);
    }

    /** A volume, as {@code vpool/id}, and its state. */
    public record Unflushed(String volume, String state) {

        String vpool() {
            return volume.substring(0, Math.max(0, volume.indexOf('/')));
        }
    }

    /**
     * Makes the plan from fresh pre-flight readings. The same readings always give the same plan.
     *
     * <p>The masters that lead the fewest Arakoon clusters go first, because stopping a leader causes an election. Ties
     * keep the inventory's order.
     */
    public static ShutdownPlan of(PreflightReadings preflight, boolean powerOffBackend) {
        VolumeSample sample = preflight.volumeSample();
        List<Target> masters = new ArrayList<>(preflight.withRole(OpenVStorage.MASTER));
        masters.sort(Comparator.comparing(preflight::ledClusters));
        return new ShutdownPlan(
                preflight.cluster().name(),
                "",
                machines(preflight),
                pools(preflight, sample),
                unflushed(sample),
                entries(preflight, preflight.withRole(OpenVStorage.EXTRA)),
                entries(preflight, masters),
                powerOffBackend ? entries(preflight, preflight.withRole(OpenVStorage.BACKEND)) : List.of(),
                unidentifiedNodes(preflight),
                preflight.diskNames(),
                List.of());
    }

    /**
     * Makes the plan for stopping one extra or master. For any other or an unknown role, the plan powers nothing off.
     * Deterministic, like {@link #of}.
     */
    public static ShutdownPlan ofNode(PreflightReadings preflight, Target server) {
        ShutdownPlan whole = of(preflight, false);
        String node = server.node();
        VolumeSample own = preflight.ownVolumes(server);
        return new ShutdownPlan(
                whole.cluster(),
                node,
                only(whole.machines(), vm -> vm.node().equals(node)),
                only(whole.pools(), pool -> pool.node().equals(node)),
                unflushed(own),
                only(whole.extras(), entry -> entry.node().equals(node)),
                only(whole.masters(), entry -> entry.node().equals(node)),
                List.of(),
                only(whole.unknown(), node::equals),
                whole.disks(),
                List.of());
    }

    /**
     * Returns a copy without the nodes and vPools that a person excluded. An excluded node stays on, and nothing on it
     * is stopped or flushed. An excluded vPool is not flushed, but its nodes are still powered off.
     *
     * @param names the names of the excluded nodes and vPools
     */
    public ShutdownPlan without(Set<String> names) {
        if (names.isEmpty()) {
            return this;
        }
        Predicate<PoolToFlush> isExcluded = pool -> names.contains(pool.node()) || names.contains(pool.vpool());
        Set<String> excluded = new TreeSet<>(names);
        for (PoolToFlush pool : only(pools, isExcluded)) {
            pool.volumes().forEach(volume -> excluded.add(pool.vpool() + "/" + volume));
        }
        return new ShutdownPlan(
                cluster,
                server,
                only(machines, one -> !names.contains(one.node())),
                only(pools, isExcluded.negate()),
                only(notFlushed, one -> !excluded.contains(one.volume()) && !names.contains(one.vpool())),
                only(extras, one -> !names.contains(one.node())),
                only(masters, one -> !names.contains(one.node())),
                only(backends, one -> !names.contains(one.node())),
                only(unknown, node -> !names.contains(node)),
                disks,
                List.copyOf(excluded));
    }

    /** Returns a copy that does not call these volumes unflushed. */
    public ShutdownPlan withFlushedBefore(Set<String> volumes) {
        return new ShutdownPlan(
                cluster,
                server,
                machines,
                pools,
                only(notFlushed, one -> !volumes.contains(one.volume())),
                extras,
                masters,
                backends,
                unknown,
                disks,
                leftOut);
    }

    /** Returns the node that owned each volume to flush when the plan was made, in a new map. */
    public Map<String, String> owners() {
        Map<String, String> owners = new TreeMap<>();
        pools.forEach(pool -> pool.volumes().forEach(volume -> owners.put(pool.vpool() + "/" + volume, pool.node())));
        return owners;
    }

    /** Whether this is about one node and not about the whole environment. */
    public boolean coversOneNode() {
        return !server.isEmpty();
    }

    private static List<Unflushed> unflushed(VolumeSample sample) {
        return sample.stuck(Set.of()).stream()
                .map(volume -> new Unflushed(volume.key(), volume.state().word()))
                .toList();
    }

    private static List<MachineToStop> machines(PreflightReadings preflight) {
        List<MachineToStop> machines = new ArrayList<>();
        for (Target target : OpenVStorage.targets(preflight.cluster())) {
            preflight.machinesToStop(target).stream()
                    .sorted(Comparator.comparing(VirtualMachine::name))
                    .map(vm -> MachineToStop.of(target.node(), vm))
                    .forEach(machines::add);
        }
        return machines;
    }

    private static List<PoolToFlush> pools(PreflightReadings preflight, VolumeSample sample) {
        Map<Target, List<Volume>> owned = Flush.flushableByOwner(sample);
        List<PoolToFlush> pools = new ArrayList<>();
        Map<Target, List<VPoolAccess>> accesses =
                Flush.accessesByNode(preflight.facts(), preflight.cluster().vpools());
        for (Target target : OpenVStorage.targets(preflight.cluster())) {
            for (VPoolAccess access : accesses.getOrDefault(target, List.of())) {
                List<String> ids = owned.getOrDefault(target, List.of()).stream()
                        .filter(volume -> volume.vpool().equals(access.vpool()))
                        .map(Volume::id)
                        .sorted()
                        .toList();
                pools.add(new PoolToFlush(target.node(), access.vpool(), access.config(), access.storagedriver(), ids));
            }
        }
        return pools;
    }

    private static List<NodeToPowerOff> entries(PreflightReadings preflight, List<Target> targets) {
        List<NodeToPowerOff> entries = new ArrayList<>();
        for (Target target : targets) {
            preflight.machineId(target).ifPresent(id -> entries.add(new NodeToPowerOff(target.node(), id)));
        }
        return entries;
    }

    private static List<String> unidentifiedNodes(PreflightReadings preflight) {
        return OpenVStorage.targets(preflight.cluster()).stream()
                .filter(target -> !preflight.off().contains(target))
                .filter(target -> preflight.machineId(target).isEmpty()
                        || preflight.factsOf(target).flatMap(NodeFacts::role).isEmpty())
                .map(Target::node)
                .toList();
    }

    /** Returns the plan as rows, one for each virtual machine, volume and node. */
    @Override
    public List<PlannedAction> actions() {
        List<PlannedAction> actions = new ArrayList<>();
        machines.forEach(machine -> actions.add(new PlannedAction(
                machine.node(), "stop the virtual machine %s (%s)".formatted(machine.name(), machine.state()))));
        pools.forEach(pool -> pool.volumes()
                .forEach(volume -> actions.add(
                        new PlannedAction(pool.node(), "flush the volume %s/%s".formatted(pool.vpool(), volume)))));
        notFlushed.forEach(volume ->
                actions.add(new PlannedAction(volume.volume(), "leave the volume unflushed: " + volume.state())));
        extras.forEach(node -> actions.add(new PlannedAction(node.node(), "power off", PlannedPower.OFF)));
        for (int number = 1; number <= masters.size(); number++) {
            actions.add(new PlannedAction(
                    masters.get(number - 1).node(), "power off as master no. " + number, PlannedPower.OFF));
        }
        backends.forEach(node -> actions.add(new PlannedAction(node.node(), "power off", PlannedPower.OFF)));
        return actions;
    }

    /**
     * SHA-256 over the plan except {@code disks} and the UUIDs and disks of guests, in lower-case hexadecimal. Plans with
     * equal hashes do the same.
     */
    @Override
    public String hash() {
        Canonical text = new Canonical("quiesce open-vstorage shutdown plan 2");
        text.add(cluster).add(server).add("machines").add(String.valueOf(machines.size()));
        machines.forEach(
                vm -> text.add(vm.node()).add(vm.name()).add(vm.state()).add(String.valueOf(vm.autostart())));
        text.add("pools").add(String.valueOf(pools.size()));
        pools.forEach(pool ->
                text.add(pool.node()).add(pool.vpool()).add(pool.config()).list(pool.storagedriver(), pool.volumes()));
        text.add("not flushed").add(String.valueOf(notFlushed.size()));
        notFlushed.forEach(volume -> text.add(volume.volume()).add(volume.state()));
        addNodes(text, "extras", extras);
        addNodes(text, "masters", masters);
        addNodes(text, "backends", backends);
        text.list("unknown", unknown);
        // added only if present: active runs are checked against this formula
        if (!leftOut.isEmpty()) {
            text.list("left out", leftOut);
        }
        return text.sha256();
    }

    private static void addNodes(Canonical text, String kind, List<NodeToPowerOff> nodes) {
        text.add(kind).add(String.valueOf(nodes.size()));
        nodes.forEach(entry -> text.add(entry.node()).add(entry.machineId()));
    }

    private static <T> List<T> only(List<T> entries, Predicate<T> condition) {
        return entries.stream().filter(condition).toList();
    }
}
