package io.quiesce.steps.machines;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.facts.Finding;
import io.quiesce.remote.hosts.IdentityCode;
import io.quiesce.run.lock.NodeMachine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decides whether the machines that answer are those that the inventory means. Pure. */
public final class MachineFindings {

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    private MachineFindings() {}

    /**
     * Reports machines that bear another node's name or have changed since the last approval.
     *
     * @param seen the machines that answered
     * @param names the names of all nodes of the inventory
     * @param known the machine behind each node at the last approval
     */
    public static List<Finding> check(
            Collection<NodeMachine> seen, Collection<String> names, Map<String, NodeMachine> known) {
        List<Finding> findings = new ArrayList<>();
        for (NodeMachine machine : seen) {
            Optional<String> other = otherNode(machine, names);
            NodeMachine before = known.get(machine.node());
            if (other.isPresent()) {
                findings.add(blocks(machine.node(), IdentityCode.NAME_OF_OTHER_NODE, machine.name(), other.get()));
            } else if (before != null && !isSame(machine, before)) {
                findings.add(needsConsent(
                        machine.node(), IdentityCode.MACHINE_CHANGED, description(machine), description(before)));
            }
        }
        return findings;
    }

    /** Returns the other node whose name this machine bears, if any. */
    private static Optional<String> otherNode(NodeMachine machine, Collection<String> names) {
        return isCalled(machine.node(), machine.name())
                ? Optional.empty()
                : names.stream().filter(name -> isCalled(name, machine.name())).findFirst();
    }

    /** Whether two probes saw the same machine. An id or a name counts only if both probes have it. */
    public static boolean isSame(NodeMachine one, NodeMachine other) {
        return (one.id().isEmpty() || other.id().isEmpty() || one.id().equals(other.id()))
                && (one.name().isEmpty() || other.name().isEmpty() || isCalled(one.name(), other.name()));
    }

    public static String description(NodeMachine machine) {
        String name = machine.name().isEmpty() ? "a machine without a name" : machine.name();
        return machine.id().isEmpty() ? name : name + " (" + machine.id() + ")";
    }

    /** Compares host names, ignoring the domain if only one name has it. */
    private static boolean isCalled(String name, String host) {
        if (name.isEmpty() || host.isEmpty()) {
            return false;
        }
        boolean whole = ADDRESS.matcher(name).matches() || (name.contains(".") && host.contains("."));
        return whole ? name.equalsIgnoreCase(host) : bare(name).equals(bare(host));
    }

    private static String bare(String name) {
        return name.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
    }
}
