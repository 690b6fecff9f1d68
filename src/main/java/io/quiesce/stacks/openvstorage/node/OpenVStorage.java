package io.quiesce.stacks.openvstorage.node;

import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.Stack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The Open vStorage stack and its roles, as the inventory names them. */
public final class OpenVStorage {

    public static final Role MASTER = new Role("master");
    public static final Role EXTRA = new Role("extra");
    public static final Role BACKEND = new Role("backend");

    public static final Stack STACK = new Stack(
            "open-vstorage",
            "Open vStorage",
            List.of(MASTER, EXTRA, BACKEND),
            Optional.empty(),
            Optional.of(MASTER),
            Set.of(BACKEND),
            Set.of("vpools"));

    private OpenVStorage() {}

    /** Returns one target for each node, in the order of the inventory. */
    public static List<Target> targets(Cluster cluster) {
        return Target.listOf(cluster.name(), cluster.nodeNames());
    }

    /** Returns the programs that the probes need on a node with these roles. RabbitMQ and libvirt may run elsewhere. */
    public static List<String> programs(Set<Role> roles) {
        List<String> programs = new ArrayList<>(List.of("timeout", "mountpoint"));
        if (roles.contains(MASTER) || roles.contains(EXTRA)) {
            programs.addAll(List.of("python2.7", "service"));
        }
        if (roles.contains(MASTER)) {
            programs.add("arakoon");
        }
        return List.copyOf(programs);
    }

    /** Returns the masters and extra nodes of the inventory, which may own volumes. */
    public static List<String> storageNodes(Cluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.roles().contains(MASTER) || node.roles().contains(EXTRA))
                .map(Node::name)
                .toList();
    }
}
