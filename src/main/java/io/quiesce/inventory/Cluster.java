package io.quiesce.inventory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A named set of nodes that runs one stack. The nodes are in inventory order.
 *
 * @param vpools the vPools of an Open vStorage environment; empty for another stack
 * @param applications programs that use the storage and that no cluster monitor manages, in halting order
 * @param facts named values for this cluster's runbooks; each name has one or more values
 * @param battery how long the cluster has for a shutdown when the power fails
 * @param secrets where the secrets for this cluster's commands are, by their names in upper case
 */
public record Cluster(
        String name,
        Stack stack,
        List<Node> nodes,
        List<VPool> vpools,
        List<Application> applications,
        Map<String, List<String>> facts,
        Schedule schedule,
        Optional<Duration> battery,
        Map<String, SecretSource> secrets,
        Tolerance tolerance) {

    public Cluster {
        Names.require("cluster", name);
        nodes = List.copyOf(nodes);
        vpools = List.copyOf(vpools);
        applications = List.copyOf(applications);
        facts = Map.copyOf(facts);
        secrets = Map.copyOf(secrets);
    }

    /** A cluster without secrets, which tolerates what its stack does. */
    public Cluster(
            String name,
            Stack stack,
            List<Node> nodes,
            List<VPool> vpools,
            List<Application> applications,
            Map<String, List<String>> facts,
            Schedule schedule,
            Optional<Duration> battery) {
        this(name, stack, nodes, vpools, applications, facts, schedule, battery, Map.of(), Tolerance.AS_SHIPPED);
    }

    /** A cluster without a schedule and a battery time. */
    public Cluster(
            String name,
            Stack stack,
            List<Node> nodes,
            List<VPool> vpools,
            List<Application> applications,
            Map<String, List<String>> facts) {
        this(name, stack, nodes, vpools, applications, facts, Schedule.NONE, Optional.empty());
    }

    /** A cluster without facts. */
    public Cluster(String name, Stack stack, List<Node> nodes, List<VPool> vpools, List<Application> applications) {
        this(name, stack, nodes, vpools, applications, Map.of());
    }

    /** A cluster without applications of its own. */
    public Cluster(String name, Stack stack, List<Node> nodes, List<VPool> vpools) {
        this(name, stack, nodes, vpools, List.of());
    }

    public Optional<Node> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }

    /** Returns the reboot settings of a node; the defaults if the cluster has no such node. */
    public RebootSettings rebootOf(String node) {
        return node(node).map(Node::reboot).orElse(RebootSettings.DEFAULTS);
    }

    public List<String> nodeNames() {
        return nodes.stream().map(Node::name).toList();
    }

    public List<Node> nodes(Role role) {
        return nodes.stream().filter(node -> node.roles().contains(role)).toList();
    }
}
