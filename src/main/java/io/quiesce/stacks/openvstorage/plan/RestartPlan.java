package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PlannedPower;
import io.quiesce.core.facts.StackPlan;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The plan of a restart. It starts the backends together, the masters one by one, RabbitMQ, the extras together, then
 * the virtual machines that ran before.
 *
 * @param shutdown the run whose shutdown is undone; empty if there is no record and the plan relies on the inventory
 * @param backends switched on together, first
 * @param masters switched on one by one in this order, the reverse of the shutdown order
 * @param extras switched on together, after the masters
 * @param leftAlone nodes that are not switched on
 * @param machines the virtual machines that ran before; these are started and no others
 * @param known keys of problems that were there before the shutdown, see {@link Problem#key}: they are not repaired
 * @param unflushed what earlier runs did not flush; the restart verifies with a snapshot that it reaches the backend
 */
public record RestartPlan(
        String cluster,
        String shutdown,
        List<String> backends,
        List<String> masters,
        List<String> extras,
        List<String> leftAlone,
        List<MachineToStart> machines,
        List<String> known,
        List<UnflushedWrites> unflushed)
        implements StackPlan {

    public static final String VERIFY_FLUSH =
            "verify with a temporary snapshot that the unflushed data has reached the backend";

    public RestartPlan {
        backends = List.copyOf(backends);
        masters = List.copyOf(masters);
        extras = List.copyOf(extras);
        leftAlone = List.copyOf(leftAlone);
        machines = List.copyOf(machines);
        known = List.copyOf(known);
        // older plans lack this field
        unflushed = unflushed == null ? List.of() : List.copyOf(unflushed);
    }

    /** A plan without unflushed data. */
    public RestartPlan(
            String cluster,
            String shutdown,
            List<String> backends,
            List<String> masters,
            List<String> extras,
            List<String> leftAlone,
            List<MachineToStart> machines,
            List<String> known) {
        this(cluster, shutdown, backends, masters, extras, leftAlone, machines, known, List.of());
    }

    /** Adds guests to start, after the others. The same name on another node does not prove that a guest has moved. */
    public RestartPlan withGuests(List<MachineToStart> stopped) {
        Stream<MachineToStart> more = stopped.stream().filter(guest -> !machines.contains(guest));
        return starting(Stream.concat(machines.stream(), more));
    }

    public RestartPlan withoutGuests(List<MachineToStart> guests) {
        return starting(machines.stream().filter(guest -> !guests.contains(guest)));
    }

    private RestartPlan starting(Stream<MachineToStart> guests) {
        return new RestartPlan(
                cluster, shutdown, backends, masters, extras, leftAlone, guests.toList(), known, unflushed);
    }

    /** Returns a copy that expects nothing of these nodes, as if they had been left out from the start. */
    public RestartPlan leavingAlone(Collection<String> nodes) {
        return new RestartPlan(
                cluster,
                shutdown,
                backends,
                masters,
                extras,
                Stream.concat(leftAlone.stream(), nodes.stream()).toList(),
                machines.stream().filter(guest -> !nodes.contains(guest.node())).toList(),
                Stream.concat(known.stream(), nodes.stream().flatMap(node -> Problem.keysOfMissing(node).stream()))
                        .toList(),
                unflushed);
    }

    public RestartPlan withUnflushed(List<UnflushedWrites> data) {
        return new RestartPlan(cluster, shutdown, backends, masters, extras, leftAlone, machines, known, data);
    }

    /**
     * Adds the volumes of the nodes that stay off to the known problems.
     *
     * @param owners the node of each flushed volume; the plan has those of unflushed ones
     */
    public RestartPlan withVolumesOfNodesLeftAlone(Map<String, String> owners) {
        Set<String> all = new TreeSet<>(known);
        owners.keySet().stream()
                .filter(volume -> leftAlone.contains(owners.get(volume)))
                .forEach(all::add);
        unflushed.stream().filter(data -> leftAlone.contains(data.node())).forEach(data -> all.addAll(data.volumes()));
        return new RestartPlan(
                cluster, shutdown, backends, masters, extras, leftAlone, machines, List.copyOf(all), unflushed);
    }

    /**
     * Makes the plan. Deterministic: the same record and inventory give the same plan.
     *
     * <p>The master that went down last starts first. Only its broker can start without the others, says the
     * documentation of RabbitMQ 3.3. A master that never went down comes even before it. After a stop of single nodes
     * the plan includes all nodes. Running nodes stay in the list of their role; only {@code staysOff} fills {@code
     * leftAlone}. RabbitMQ is checked on all masters.
     *
     * @param before the record of the last shutdown; if empty, roles and order come from the inventory
     * @param staysOff the nodes to leave alone
     * @param returningVolumes the volumes that were out of reach at the shutdown, and must work again now
     */
    public static RestartPlan of(
            Cluster cluster, Optional<PastShutdown> before, Set<String> staysOff, Set<String> returningVolumes) {
        List<String> leftAlone =
                cluster.nodeNames().stream().filter(staysOff::contains).toList();
        Set<String> known = new TreeSet<>(before.map(PastShutdown::known).orElse(List.of()));
        known.removeAll(returningVolumes);
        OpenVStorage.storageNodes(cluster).stream()
                .map(Problem::keysOfMissing)
                .filter(known::containsAll)
                .forEach(known::removeAll);
        leftAlone.forEach(node -> known.addAll(Problem.keysOfMissing(node)));
        List<String> stopped = before.map(PastShutdown::stopped).orElse(List.of());
        List<String> masters = new ArrayList<>(nodesToStart(cluster, OpenVStorage.MASTER, before, staysOff));
        masters.sort(Comparator.comparing(node -> stopped.contains(node) ? stopped.size() - stopped.indexOf(node) : 0));
        return new RestartPlan(
                cluster.name(),
                before.map(PastShutdown::run).orElse(""),
                nodesToStart(cluster, OpenVStorage.BACKEND, before, staysOff),
                masters,
                nodesToStart(cluster, OpenVStorage.EXTRA, before, staysOff),
                leftAlone,
                before.map(PastShutdown::machines).orElse(List.of()).stream()
                        .filter(machine ->
                                cluster.node(machine.node()).isPresent() && !staysOff.contains(machine.node()))
                        .toList(),
                List.copyOf(known));
    }

    private static List<String> nodesToStart(
            Cluster cluster, Role role, Optional<PastShutdown> before, Set<String> staysOff) {
        return cluster.nodes().stream()
                .filter(node -> role(node, before).equals(role) && !staysOff.contains(node.name()))
                .map(Node::name)
                .toList();
    }

    /** Returns the unflushed data that this restart can verify. Omits the data that may be on a node that stays off. */
    public List<UnflushedWrites> toVerify() {
        return unflushed.stream()
                .filter(data -> data.node().isEmpty() ? leftAlone.isEmpty() : !leftAlone.contains(data.node()))
                .toList();
    }

    /** Returns the role that the node reported before the shutdown, or else its role in the inventory. */
    private static Role role(Node node, Optional<PastShutdown> before) {
        List<Role> roles = OpenVStorage.STACK.roles();
        for (Role role : roles) {
            if (before.isPresent() && role.word().equals(before.get().roles().get(node.name()))) {
                return role;
            }
        }
        return roles.stream().filter(node.roles()::contains).findFirst().orElse(OpenVStorage.EXTRA);
    }

    /** Returns the plan as rows, one for each node and each virtual machine. */
    @Override
    public List<PlannedAction> actions() {
        List<PlannedAction> actions = new ArrayList<>();
        backends.forEach(
                node -> actions.add(new PlannedAction(node, "power on, or wait until it is on", PlannedPower.ON)));
        for (int number = 1; number <= masters.size(); number++) {
            actions.add(
                    new PlannedAction(masters.get(number - 1), "power on as master no. " + number, PlannedPower.ON));
        }
        extras.forEach(node -> actions.add(new PlannedAction(node, "power on after the masters", PlannedPower.ON)));
        leftAlone.forEach(node -> actions.add(new PlannedAction(node, "leave as it is")));
        machines.forEach(machine ->
                actions.add(new PlannedAction(machine.node(), "start the virtual machine " + machine.name())));
        toVerify()
                .forEach(data ->
                        actions.add(new PlannedAction(data.node().isEmpty() ? "all" : data.node(), VERIFY_FLUSH)));
        return actions;
    }

    /** SHA-256 over everything in the plan, in lower-case hexadecimal: two plans with the same hash do the same. */
    @Override
    public String hash() {
        Canonical text = new Canonical("quiesce open-vstorage restart plan 1")
                .add(cluster)
                .add(shutdown)
                .list("backends", backends)
                .list("masters", masters)
                .list("extras", extras)
                .list("left alone", leftAlone)
                .list("known", known)
                .add("machines")
                .add(String.valueOf(machines.size()));
        machines.forEach(machine -> text.add(machine.node()).add(machine.name()));

        unflushed.forEach(data -> text.list("unflushed on " + data.node(), data.volumes()));
        return text.sha256();
    }
}
