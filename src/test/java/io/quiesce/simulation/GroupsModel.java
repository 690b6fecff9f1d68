package io.quiesce.simulation;

import io.quiesce.story.scripted.ScriptedVcs;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The part of {@link VeritasModel} that knows where the service groups belong, other than cvm and data_mnt.
 * A group that lacks a resource with which it began counts as not running. */
final class GroupsModel {

    private final ScriptedVcs hosts;

    /** Children come first. */
    private final Map<String, List<String>> homes = new LinkedHashMap<>();

    /** The resources that each group had online at the start. */
    private final Map<String, List<String>> resources = new HashMap<>();

    private boolean mayStay;

    GroupsModel(ScriptedVcs hosts) {
        this.hosts = hosts;
        hosts.groups().forEach(group -> homes.put(group, hosts.nodesOf(group)));
        homes.keySet().removeAll(List.of(ScriptedVcs.CVM, ScriptedVcs.MOUNT));
        homes.forEach((group, nodes) ->
                resources.put(group, nodes.isEmpty() ? List.of() : hosts.resourcesOn(group, nodes.get(0))));
    }

    /** From now on, a failover group that a run has moved is at home on any node. */
    void letMovedGroupsStay() {
        mayStay = true;
    }

    private boolean staysAway(String group) {
        return mayStay
                && !hosts.group(group).isParallel()
                && !nodesOf(group).isEmpty()
                && hosts.changes().stream().anyMatch(change -> change.matches("(switch|online) " + group + " .*"));
    }

    private List<String> nodesOf(String group) {
        return hosts.nodesOf(group).stream()
                .filter(node -> hosts.resourcesOn(group, node).containsAll(resources.get(group)))
                .toList();
    }

    boolean has(String group) {
        return homes.containsKey(group);
    }

    /** Each group that is not online on a node where it was at the start. */
    List<Outage> outages() {
        return homes.keySet().stream()
                .filter(group -> !staysAway(group))
                .flatMap(group -> homes.get(group).stream()
                        .filter(home -> !nodesOf(group).contains(home))
                        .map(home -> Outage.of(home, group)))
                .toList();
    }

    /** A failover group is in service on any node. A parallel group is also missed on each node of its own. */
    List<Outage> outOfService() {
        return Stream.concat(
                        runningNowhere().stream().map(group -> Outage.of("", group)),
                        outages().stream()
                                .filter(each -> hosts.group(each.name()).isParallel()))
                .toList();
    }

    List<String> runningNowhere() {
        return homes.keySet().stream().filter(group -> nodesOf(group).isEmpty()).toList();
    }

    /** The failover groups that run on several nodes. */
    List<String> runningTwice() {
        return homes.keySet().stream()
                .filter(group -> !hosts.group(group).isParallel())
                .filter(group -> hosts.nodes().stream()
                                .filter(node -> hosts.groupsOn(node).contains(group))
                                .count()
                        > 1)
                .toList();
    }

    boolean isAnyMoving() {
        return hosts.isAnyResourceMoving()
                || homes.keySet().stream()
                        .anyMatch(group -> hosts.nodes().stream()
                                .anyMatch(node -> hosts.stateOf(group, node).matches(".*(STARTING|STOPPING)")));
    }

    /** Stops all groups and starts them again, this one at home. The others stay as they were, if their links allow. */
    void restore(Outage outage) {
        Map<String, Map<String, List<String>>> before = new LinkedHashMap<>();
        homes.keySet().forEach(group -> before.put(group, runningResources(group)));
        hosts.stopApplicationGroupsByHand();
        before.forEach((group, byNode) -> {
            if (group.equals(outage.name())) {
                byNode.remove(outage.node());
                start(group, outage.node(), resources.get(group));
            }
            byNode.forEach((node, running) -> start(group, node, running));
            if (!byNode.isEmpty() && runningResources(group).isEmpty()) {
                homes.get(group).forEach(node -> start(group, node, resources.get(group)));
            }
        });
    }

    private Map<String, List<String>> runningResources(String group) {
        Map<String, List<String>> byNode = new LinkedHashMap<>();
        hosts.nodes().stream()
                .filter(node -> hosts.stateOf(group, node).matches("ONLINE|PARTIAL.*"))
                .forEach(node -> byNode.put(node, hosts.resourcesOn(group, node)));
        return byNode;
    }

    private void start(String group, String node, List<String> wanted) {
        if (hosts.onlineByHand(group, node)) {
            wanted.forEach(resource -> hosts.startResourceByHand(resource, node));
            hosts.resourcesOn(group, node).stream()
                    .filter(resource -> !wanted.contains(resource))
                    .forEach(resource -> hosts.stopResourceByHand(resource, node));
        }
    }

    // Disturbances

    void faultRunningGroups(World world, String node) {
        hosts.groupsOn(node).stream().filter(this::has).forEach(group -> hosts.faultGroup(group, node));
        clearAtRepair(world, node);
    }

    void spoilStarts(World world, String node) {
        homes.keySet().forEach(group -> hosts.group(group).startFaultsOn(node));
        clearAtRepair(world, node);
    }

    void freeze(World world, String node) {
        hosts.freezeSystem(node);
        world.atRepair(() -> hosts.unfreezeSystem(node));
    }

    private void clearAtRepair(World world, String node) {
        world.atRepair(() -> homes.keySet().forEach(group -> hosts.clearFault(group, node)));
    }

    List<String> describe() {
        Stream<String> groups = homes.keySet().stream()
                .map(group ->
                        "%s; %s online on %s".formatted(hosts.group(group), resources.get(group), homes.get(group)));
        return Stream.concat(groups, Stream.of(hosts.describeLimits())).toList();
    }
}
