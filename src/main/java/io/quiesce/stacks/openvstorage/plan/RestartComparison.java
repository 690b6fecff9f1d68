package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.Role;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Verdict;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares nodes, roles, running units and running virtual machines with their state before a shutdown. A state that
 * could not be read is "not known", which never counts as unchanged. Pure.
 *
 * <p>Only the units of Open vStorage and ALBA are compared; none of them starts or stops by itself. The health check
 * covers memcached, nginx and RabbitMQ.
 */
public final class RestartComparison {

    /** The label of a guest, both in a difference and in the final check. */
    public static final String GUEST = "virtual machine";

    private static final int MAX_NAMED = 5;
    private static final String RUNNING = "running";
    private static final String NOT_RUNNING = "not running";

    private final StateBeforeShutdown before;
    private final Map<Target, Reading<NodeFacts>> nodes;
    private final Map<Target, Reading<MachineListing>> machines;
    private final GuestCopies copies;
    private final List<Difference> differences = new ArrayList<>();

    private RestartComparison(
            StateBeforeShutdown before,
            Map<Target, Reading<NodeFacts>> nodes,
            Map<Target, Reading<MachineListing>> machines,
            GuestCopies copies) {
        this.copies = copies;
        this.before = before;
        this.nodes = nodes;
        this.machines = machines;
    }

    /**
     * One difference from the state before the shutdown.
     *
     * @param where the node
     * @param subject {@code node}, {@code role}, a unit's name, {@code virtual machine …} or {@code virtual machines}
     * @param now the current state, as the host reports it if possible
     * @param isMore whether the subject newly runs, or runs on another node; such a difference needs no action
     * @param guest the name of the virtual machine that differs; empty for any other subject
     */
    public record Difference(String where, String subject, String before, String now, boolean isMore, String guest) {

        public Difference(String where, String subject, String before, String now, boolean isMore) {
            this(where, subject, before, now, isMore, "");
        }

        /** One line for people. */
        public String sentence() {
            return "%s, %s: %s before, now %s".formatted(where, subject, before, now);
        }
    }

    /**
     * Returns all differences, sorted by node and subject; empty if nothing changed.
     *
     * @param nodes the current facts of each node; a node that was up and is missing here was not probed
     * @param machines the current virtual machines of each node that can run any
     * @param copies made from {@code machines}
     */
    public static List<Difference> findDifferences(
            StateBeforeShutdown before,
            Map<Target, Reading<NodeFacts>> nodes,
            Map<Target, Reading<MachineListing>> machines,
            GuestCopies copies) {
        RestartComparison comparison = new RestartComparison(before, nodes, machines, copies);
        Set<Target> all = new TreeSet<>(nodes.keySet());
        before.services().keySet().forEach(node -> all.add(new Target(before.cluster(), node)));
        before.machines().forEach(machine -> all.add(new Target(before.cluster(), machine.node())));
        all.forEach(comparison::compareNode);
        return comparison.differences.stream()
                .sorted(Comparator.comparing(Difference::where).thenComparing(Difference::subject))
                .toList();
    }

    private void compareNode(Target target) {
        String node = target.node();
        Reading<NodeFacts> reading = nodes.get(target);
        boolean wasUp = before.services().containsKey(node);
        if (before.leftAlone().contains(node)) {
            if (reading instanceof Reading.Read) {
                addHarmless(node, "node", "not up", "up");
            }
        } else if (reading == null) {
            add(node, "node", "up", "unknown: not checked");
        } else if (reading instanceof NotRead<NodeFacts> silent) {
            addUnlessKnown(node, "node", wasUp ? "up" : "not in the record", silence(silent));
        } else if (wasUp) {
            NodeFacts facts = reading.orElseThrow();
            compareRole(node, facts);
            compareServices(node, facts);
            compareMachines(target, facts);
        } else {
            addHarmless(node, "node", "not in the record", "up");
        }
    }

    private static String silence(NotRead<?> silent) {
        return (silent.result() instanceof NotStarted ? "not answering: " : "not known: ") + silent.why();
    }

    private void compareRole(String node, NodeFacts facts) {
        String was = before.roles().get(node);
        String is = facts.role().map(Role::word).orElse("not known: " + facts.roleSource());
        if (was != null && !was.equals(is)) {
            add(node, "role", was, is);
        }
    }

    private void compareServices(String node, NodeFacts facts) {
        Set<String> ran = new TreeSet<>(before.services().getOrDefault(node, List.of()));
        for (String name : ran) {
            // an older record may have a temporary unit
            if (!facts.runs(name) && !ServiceUnit.isTemporary(name)) {
                String state = facts.service(name).map(ServiceUnit::state).orElse("not installed");
                addUnlessKnown(node, name, RUNNING, state);
            }
        }
        for (ServiceUnit service : facts.services()) {
            if (service.running() && !ran.contains(service.name())) {
                addHarmless(node, service.name(), NOT_RUNNING, RUNNING);
            }
        }
    }

    private void compareMachines(Target target, NodeFacts facts) {
        String node = target.node();
        List<String> ran = before.machines().stream()
                .filter(machine -> machine.node().equals(node))
                .map(MachineToStart::name)
                .distinct()
                .toList();
        boolean mayRunSome = !facts.hasRole(OpenVStorage.BACKEND);
        Reading<MachineListing> reading = machines.get(target);
        if (reading == null && (mayRunSome || !ran.isEmpty())) {
            add(node, "virtual machines", runningText(ran), "unknown: not checked");
        } else if (reading instanceof NotRead<MachineListing> silent) {
            add(node, "virtual machines", runningText(ran), "not known: " + silent.why());
        } else if (reading != null) {
            compareMachines(node, ran, reading.orElseThrow());
        }
    }

    private static String runningText(List<String> ran) {
        return ran.isEmpty() ? "none running" : Naming.firstFew(ran, MAX_NAMED) + " running";
    }

    private void compareMachines(String node, List<String> ran, MachineListing listed) {
        Map<String, VirtualMachine> now = new TreeMap<>();
        listed.machines().forEach(machine -> now.put(machine.name(), machine));
        for (String name : ran) {
            VirtualMachine machine = now.get(name);
            boolean runs = machine != null && machine.state().runs();
            Verdict verdict = copies.judge(new MachineToStart(node, name));
            Optional<Copy> copy = verdict.copy().filter(Copy::isCertain);
            if (verdict.standing() == GuestCopies.Standing.LEFT_TO_OPENSTACK) {
                addGuest(node, name, RUNNING, "left to OpenStack", true);
            } else if (!runs && copy.isPresent()) {
                String state = machine == null ? "missing" : machine.state().word();
                addGuest(node, name, RUNNING, state + "; " + copy.get().phrase(), verdict.isServed());
            } else if (machine == null) {
                addGuest(node, name, RUNNING, listed.libvirt() ? "missing" : "missing, and so is libvirt", false);
            } else if (!runs) {
                addGuest(node, name, RUNNING, machine.state().word(), false);
            }
        }
        for (VirtualMachine machine : VirtualMachines.notStopped(listed.machines())) {
            if (!ran.contains(machine.name())) {
                String state = machine.state().word();
                addGuest(node, machine.name(), NOT_RUNNING, state, true);
            }
        }
    }

    private void addGuest(String node, String name, String was, String is, boolean isMore) {
        differences.add(new Difference(node, GUEST + " " + name, was, is, isMore, name));
    }

    private void addUnlessKnown(String node, String subject, String was, String is) {
        if (!before.known().contains(node + "/" + subject)) {
            add(node, subject, was, is);
        }
    }

    private void addHarmless(String node, String subject, String was, String is) {
        differences.add(new Difference(node, subject, was, is, true));
    }

    private void add(String node, String subject, String was, String is) {
        differences.add(new Difference(node, subject, was, is, false));
    }
}
