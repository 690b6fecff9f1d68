package io.quiesce.stacks.vxvm.plan;

import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupPlanner;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Plans the leaves of all nodes of a cluster. Pure and deterministic. */
public final class ShutdownLeaves {

    private ShutdownLeaves() {}

    /** Returns one leave for each node. Those that are out come first, and the master last, so that its role never moves. */
    public static List<LeavePlan> plan(Cluster cluster, List<LeaveReadings> nodes) {
        List<LeaveReadings> ordered = nodes.stream()
                .sorted(Comparator.comparing((LeaveReadings node) -> is(node, Member::isMaster))
                        .thenComparing(ShutdownLeaves::isMember))
                .toList();
        Map<String, List<GroupMove>> moves = moves(ordered);
        List<LeavePlan> leaves = new ArrayList<>();
        for (int i = 0; i < ordered.size(); i++) {
            List<LeaveReadings> later = ordered.subList(i + 1, ordered.size()).stream()
                    .filter(ShutdownLeaves::isMember)
                    .toList();
            LeavePlan alone = LeavePlan.of(cluster, ordered.get(i), false);
            leaves.add(alone.withMoves(moves.getOrDefault(alone.host(), List.of()))
                    .followedBy(
                            later.stream().map(LeaveReadings::node).toList(),
                            primaries(ordered.get(i), alone.host(), later)));
        }
        return leaves;
    }

    private static boolean isMember(LeaveReadings node) {
        return is(node, member -> member.membership().isMember());
    }

    private static boolean is(LeaveReadings node, Predicate<Member> test) {
        return node.leaving().asOptional().filter(test).isPresent();
    }

    private static Map<String, List<GroupMove>> moves(List<LeaveReadings> nodes) {
        Map<String, LeaveReadings> byHost = new LinkedHashMap<>();
        nodes.forEach(node -> node.leaving().asOptional().ifPresent(member -> byHost.put(member.host(), node)));
        return byHost.values().stream()
                .flatMap(node -> node.leaving().orElseThrow().vcs().stream())
                .findFirst()
                .map(vcs -> {
                    Set<String> usingOthers = new HashSet<>();
                    byHost.forEach((host, node) -> usingOthers.addAll(LeavePlan.groupsUsingOthers(vcs, host, node)));
                    return GroupPlanner.planForAll(vcs, List.copyOf(byHost.keySet()), usingOthers);
                })
                .orElse(Map.of());
    }

    /** A primary cannot unmount while others have the file system mounted, so its role goes to the last of those. */
    private static List<PrimaryMove> primaries(LeaveReadings node, String host, List<LeaveReadings> later) {
        return node.mounts().stream()
                .filter(mount -> !mount.isCheckpoint() && mount.primary().equals(host))
                .map(ClusterMount::point)
                .sorted()
                .flatMap(point -> later.reversed().stream()
                        .filter(other -> other.mounts().stream()
                                .anyMatch(mount -> mount.point().equals(point)))
                        .limit(1)
                        .map(other -> new PrimaryMove(point, other.node())))
                .toList();
    }
}
