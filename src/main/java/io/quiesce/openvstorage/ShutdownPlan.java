package io.quiesce.openvstorage;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.command.Label;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.openvstorage.VirtualMachines.Listed;
import io.quiesce.openvstorage.Volumes.Access;
import io.quiesce.plan.Canonical;
import io.quiesce.plan.PlannedAct;
import io.quiesce.plan.PlannedAct.Power;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The plan of a shutdown, node by node. It stops the machines and flushes the pools. Then it powers off the extras
 * together, the masters one by one and, on request, the backends. A plan for one server touches no other node.
 *
 * @param cluster the cluster's name
 * @param server the one node to stop; empty for a shutdown of the whole environment
 * @param machines the virtual machines to stop, with the details that the restart needs
 * @param pools which node flushes which vPool, and the volumes it owned when the plan was made
 * @param notFlushed volumes that currently cannot be flushed; a person is asked about them again at the flush
 * @param extras powered off together
 * @param masters powered off one by one in this order; the restart uses the reverse order
 * @param backends powered off together at the end; empty if they stay on
 * @param unknown nodes that are not off, but did not answer or reported no role or machine id. A plan with such a node
 *     cannot be approved.
 * @param disks the display name of each volume, by {@code vpool/id}; affects neither the acts nor the hash
 * @param leftOut the nodes and vPools that a person excluded at the start, and their volumes as {@code vpool/id}
 */
public record ShutdownPlan(
        String cluster,
        String server,
        List<Machine> machines,
        List<Pool> pools,
        List<Unflushed> notFlushed,
        List<NodeEntry> extras,
        List<NodeEntry> masters,
        List<NodeEntry> backends,
        List<String> unknown,
        Map<String, String> disks,
        List<String> leftOut) {

    private static final ObjectMapper JSON = new ObjectMapper();

    public ShutdownPlan {
        machines = List.copyOf(machines);
        pools = List.copyOf(pools);
        notFlushed = List.copyOf(notFlushed);
        extras = List.copyOf(extras);
        masters = List.copyOf(masters);
        backends = List.copyOf(backends);
        unknown = List.copyOf(unknown);
        // plans stored by an earlier release lack these two fields
        disks = disks == null ? Map.of() : Map.copyOf(disks);
        leftOut = leftOut == null ? List.of() : List.copyOf(leftOut);
    }

    /** A plan that leaves nothing out. */
    public ShutdownPlan(
            String cluster,
            String server,
            List<Machine> machines,
            List<Pool> pools,
            List<Unflushed> notFlushed,
            List<NodeEntry> extras,
            List<NodeEntry> masters,
            List<NodeEntry> backends,
            List<String> unknown,
            Map<String, String> disks) {
        this(cluster, server, machines, pools, notFlushed, extras, masters, backends, unknown, disks, List.of());
    }

    /** A node, and the machine id that it must report just before it is switched off. */
    public record NodeEntry(String node, String machineId) {}

    /** A virtual machine to be stopped. */
    public record Machine(String node, String name, String state, boolean autostart) {}

    /** One vPool on one node: how its client reaches it, and the ids of the volumes owned there. */
    public record Pool(String node, String vpool, String config, String storagedriver, List<String> volumes) {
        public Pool {
            volumes = List.copyOf(volumes);
        }

        public Access access() {
            return new Access(vpool, config, storagedriver);
        }
    }

    /** A volume, as {@code vpool/id}, and its state. */
    public record Unflushed(String volume, String state) {

        String vpool() {
            return volume.substring(0, Math.max(0, volume.indexOf('/')));
        }
    }

    /**
     * Makes the plan from a fresh survey. Deterministic: the same survey gives the same plan.
     *
     * <p>The masters that lead the fewest Arakoon clusters go first, because stopping a leader causes an election. Ties
     * keep the inventory's order.
     */
    public static ShutdownPlan of(Survey survey, boolean powerOffBackend) {
        Flush.Sample sample = survey.volumeSample();
        return new ShutdownPlan(
                survey.cluster().name(),
                "",
                machines(survey),
                pools(survey, sample),
                unflushed(sample),
                entries(survey, survey.withRole(OpenVStorage.EXTRA)),
                entries(survey, masters(survey)),
                powerOffBackend ? entries(survey, survey.withRole(OpenVStorage.BACKEND)) : List.of(),
                unknown(survey),
                survey.diskNames());
    }

    /**
     * Makes the plan for stopping one extra or master. For any other or an unknown role, the plan powers nothing off.
     * Deterministic, like {@link #of}.
     */
    public static ShutdownPlan ofServer(Survey survey, Target server) {
        ShutdownPlan whole = of(survey, false);
        String node = server.node();
        Flush.Sample own = survey.ownVolumes(server);
        return new ShutdownPlan(
                whole.cluster(),
                node,
                whole.machines().stream().filter(m -> m.node().equals(node)).toList(),
                whole.pools().stream().filter(p -> p.node().equals(node)).toList(),
                unflushed(own),
                only(whole.extras(), node),
                only(whole.masters(), node),
                List.of(),
                whole.unknown().stream().filter(node::equals).toList(),
                whole.disks());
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
        List<Pool> flushed = new ArrayList<>();
        Set<String> all = new TreeSet<>(names);
        for (Pool pool : pools) {
            if (names.contains(pool.node()) || names.contains(pool.vpool())) {
                pool.volumes().forEach(volume -> all.add(pool.vpool() + "/" + volume));
            } else {
                flushed.add(pool);
            }
        }
        return new ShutdownPlan(
                cluster,
                server,
                machines.stream().filter(one -> !names.contains(one.node())).toList(),
                flushed,
                notFlushed.stream()
                        .filter(one -> !all.contains(one.volume()) && !names.contains(one.vpool()))
                        .toList(),
                left(extras, names),
                left(masters, names),
                left(backends, names),
                unknown.stream().filter(node -> !names.contains(node)).toList(),
                disks,
                List.copyOf(all));
    }

    private static List<NodeEntry> left(List<NodeEntry> entries, Set<String> names) {
        return entries.stream().filter(entry -> !names.contains(entry.node())).toList();
    }

    /** Returns the display names of the volumes that a person excluded at the start. */
    public List<String> disksLeftOut() {
        return leftOut.stream()
                .filter(name -> name.contains("/"))
                .map(volume -> disks.getOrDefault(volume, volume))
                .toList();
    }

    /** Whether this is about one server and not about the whole environment. */
    public boolean ofOneServer() {
        return !server.isEmpty();
    }

    private static List<NodeEntry> only(List<NodeEntry> entries, String node) {
        return entries.stream().filter(e -> e.node().equals(node)).toList();
    }

    private static List<Unflushed> unflushed(Flush.Sample sample) {
        return sample.stuck(Set.of()).stream()
                .map(v -> new Unflushed(v.key(), v.state().word()))
                .toList();
    }

    private static List<Machine> machines(Survey survey) {
        List<Machine> machines = new ArrayList<>();
        for (Target target : survey.targets()) {
            Reading<Listed> reading = survey.machines().get(target);
            if (reading != null) {
                reading.asOptional().ifPresent(listed -> VirtualMachines.notStopped(listed.machines()).stream()
                        .sorted(Comparator.comparing(VirtualMachine::name))
                        .forEach(m -> machines.add(
                                new Machine(target.node(), m.name(), m.state().word(), m.autostart()))));
            }
        }
        return machines;
    }

    private static List<Pool> pools(Survey survey, Flush.Sample sample) {
        Map<Target, List<Volume>> owned = Flush.assign(sample).byNode();
        List<Pool> pools = new ArrayList<>();
        Map<Target, List<Access>> asks =
                Flush.asks(survey.facts(), survey.cluster().vpools());
        for (Target target : survey.targets()) {
            for (Access access : asks.getOrDefault(target, List.of())) {
                List<String> ids = owned.getOrDefault(target, List.of()).stream()
                        .filter(v -> v.vpool().equals(access.vpool()))
                        .map(Volume::id)
                        .sorted()
                        .toList();
                pools.add(new Pool(target.node(), access.vpool(), access.config(), access.storagedriver(), ids));
            }
        }
        return pools;
    }

    private static List<Target> masters(Survey survey) {
        return survey.withRole(OpenVStorage.MASTER).stream()
                .sorted(Comparator.comparing((Target target) -> survey.leads(target)))
                .toList();
    }

    private static List<NodeEntry> entries(Survey survey, List<Target> targets) {
        List<NodeEntry> entries = new ArrayList<>();
        for (Target target : targets) {
            survey.machineId(target).ifPresent(id -> entries.add(new NodeEntry(target.node(), id)));
        }
        return entries;
    }

    private static List<String> unknown(Survey survey) {
        return survey.targets().stream()
                .filter(t -> !survey.off().contains(t))
                .filter(t -> survey.fact(t).flatMap(NodeFacts::role).isEmpty()
                        || survey.machineId(t).isEmpty())
                .map(Target::node)
                .toList();
    }

    /** Returns the plan as rows, one for each virtual machine, volume and node. */
    public List<PlannedAct> acts() {
        List<PlannedAct> acts = new ArrayList<>();
        machines.forEach(machine -> acts.add(new PlannedAct(
                machine.node(), "stop the virtual machine %s (%s)".formatted(machine.name(), machine.state()))));
        pools.forEach(pool -> pool.volumes()
                .forEach(volume -> acts.add(
                        new PlannedAct(pool.node(), "flush the volume %s/%s".formatted(pool.vpool(), volume)))));
        notFlushed.forEach(
                volume -> acts.add(new PlannedAct(volume.volume(), "leave the volume unflushed: " + volume.state())));
        extras.forEach(node -> acts.add(new PlannedAct(node.node(), "power off", Power.OFF)));
        for (int number = 1; number <= masters.size(); number++) {
            acts.add(new PlannedAct(masters.get(number - 1).node(), "power off as master no. " + number, Power.OFF));
        }
        backends.forEach(node -> acts.add(new PlannedAct(node.node(), "power off", Power.OFF)));
        return acts;
    }

    /** The plan as JSON, for the plan's row and for forms. */
    public String json() {
        try {
            return JSON.writeValueAsString(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a plan is made of texts and can be written", e);
        }
    }

    /**
     * Reads what {@link #json()} wrote.
     *
     * @throws IllegalArgumentException if the text is no plan
     */
    public static ShutdownPlan fromJson(String json) {
        try {
            return JSON.readValue(json, ShutdownPlan.class);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("this is no plan: " + json, e);
        }
    }

    /** SHA-256 over the plan except {@code disks}, in lower-case hexadecimal. Plans with equal hashes do the same. */
    public String hash() {
        return Label.sha256(canonical());
    }

    private String canonical() {
        Canonical text = new Canonical("quiesce open-vstorage shutdown plan 2")
                .add(cluster)
                .add(server)
                .add("machines")
                .add(String.valueOf(machines.size()));
        machines.forEach(m -> text.add(m.node()).add(m.name()).add(m.state()).add(String.valueOf(m.autostart())));
        text.add("pools").add(String.valueOf(pools.size()));
        pools.forEach(pool ->
                text.add(pool.node()).add(pool.vpool()).add(pool.config()).list(pool.storagedriver(), pool.volumes()));
        text.add("not flushed").add(String.valueOf(notFlushed.size()));
        notFlushed.forEach(u -> text.add(u.volume()).add(u.state()));
        nodes(text, "extras", extras);
        nodes(text, "masters", masters);
        nodes(text, "backends", backends);
        text.list("unknown", unknown);
        // an empty list is omitted, so that plans stored by an earlier release keep their hash
        return (leftOut.isEmpty() ? text : text.list("left out", leftOut)).toString();
    }

    private static void nodes(Canonical text, String kind, List<NodeEntry> nodes) {
        text.add(kind).add(String.valueOf(nodes.size()));
        nodes.forEach(n -> text.add(n.node()).add(n.machineId()));
    }
}
