package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.vcs.GroupStops.Instance;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what happens to each service group when a node leaves. Pure and deterministic. The rules are those of the
 * chapter on service group dependencies in the Cluster Server Administrator's Guide.
 *
 * <p>VCS switches neither a parent away from its local child, nor a child under a firm parent. Such a parent goes
 * offline first, and is brought online once its child has moved.
 */
public final class GroupPlanner {

    private final Vcs vcs;
    private final Collection<String> members;
    private final boolean switchGroups;
    private final GroupStops stops;
    private final Placement onlineBefore;
    private final Placement onlineThroughout;
    private final Placement activeThroughout;

    private GroupPlanner(
            Vcs vcs, List<String> hosts, Collection<String> members, boolean switchGroups, Set<String> usingOthers) {
        this.vcs = vcs;
        this.members = members;
        this.switchGroups = switchGroups;
        this.stops = new GroupStops(vcs, hosts, usingOthers);
        this.onlineBefore = Placement.of(vcs, ServiceGroup::isOnline);
        this.onlineThroughout = stops.remaining(ServiceGroup::isOnline);
        this.activeThroughout = stops.remaining(ServiceGroup::isActive);
    }

    /**
     * Returns the moves in the order in which the groups stop. {@link GroupSequence} turns them into requests.
     * The CVM group comes last, if it has programs or mounts.
     *
     * @param members the hosts of the members that stay
     * @param switchGroups false to take the node's groups offline; ClusterService is always switched
     * @param usingOthers the groups whose programs may hold the volumes of another group
     */
    public static List<GroupMove> plan(
            Vcs vcs, String host, Collection<String> members, boolean switchGroups, Set<String> usingOthers) {
        GroupPlanner planner = new GroupPlanner(vcs, List.of(host), members, switchGroups, usingOthers);
        return Stream.concat(planner.moves().stream(), ofCvm(vcs, host)).toList();
    }

    /** Returns the moves of each of these hosts, which all leave. Their turns put parents before children across the hosts. */
    public static Map<String, List<GroupMove>> planForAll(Vcs vcs, List<String> hosts, Set<String> usingOthers) {
        GroupPlanner planner = new GroupPlanner(vcs, hosts, List.of(), false, usingOthers);
        List<Instance> stops = planner.stops.inOrder();
        List<String> turns = Stream.concat(stops.stream().map(Instance::group), vcs.cvm().stream())
                .map(ServiceGroup::name)
                .distinct()
                .toList();
        return hosts.stream()
                .collect(Collectors.toMap(
                        host -> host,
                        host -> Stream.concat(
                                        stops.stream()
                                                .filter(stop -> stop.system().equals(host))
                                                .map(stop -> planner.move(stop, Optional.empty(), List.of())),
                                        ofCvm(vcs, host))
                                .map(move -> move.atTurn(turns.indexOf(move.group()) + 1))
                                .sorted(Comparator.comparing(GroupMove::turn))
                                .toList()));
    }

    private static Stream<GroupMove> ofCvm(Vcs vcs, String host) {
        return vcs.cvm().stream()
                .filter(cvm -> cvm.isActive(host) && (cvm.mounts() || cvm.runsPrograms(host)))
                .map(cvm -> new GroupMove(cvm.name(), "", true, "", List.of(), pointsOf(cvm))
                        .withContents(GroupContents.of(cvm, host, GroupContents.ProgramOrder.LAST, List.of())));
    }

    private static List<String> pointsOf(ServiceGroup group) {
        return group.mountPoints().stream().sorted().toList();
    }

    private List<GroupMove> moves() {
        Deque<Instance> childrenFirst = new ArrayDeque<>();
        stops.inOrder().forEach(childrenFirst::push);
        Deque<GroupMove> moves = new ArrayDeque<>();
        Placement online = onlineThroughout;
        while (!childrenFirst.isEmpty()) {
            Instance next = childrenFirst.pop();
            Optional<String> target = bestTarget(next, online, childrenFirst);
            moves.push(move(next, target, moves));
            if (target.isPresent()) {
                online = online.with(next.name(), target.get());
            }
        }
        return List.copyOf(moves);
    }

    /**
     * Chooses the system that lets the largest number of later groups be placed too. A tie goes to the VCS priority.
     */
    private Optional<String> bestTarget(Instance instance, Placement online, Collection<Instance> later) {
        String best = null;
        int maxPlaced = -1;
        for (String system : targets(instance, online).toList()) {
            int placed = countPlaced(later, online.with(instance.name(), system));
            if (placed > maxPlaced) {
                best = system;
                maxPlaced = placed;
            }
        }
        return Optional.ofNullable(best);
    }

    private int countPlaced(Collection<Instance> instances, Placement start) {
        Placement online = start;
        int placed = 0;
        for (Instance instance : instances) {
            Optional<String> target = targets(instance, online).findFirst();
            if (target.isPresent()) {
                online = online.with(instance.name(), target.get());
                placed++;
            }
        }
        return placed;
    }

    /** Returns the systems on which VCS would start the group, by priority. */
    private Stream<String> targets(Instance instance, Placement online) {
        ServiceGroup group = instance.group();
        return candidates(instance).stream()
                .filter(system -> members.contains(system)
                        && vcs.obstacleToStart(group, system, online.groupsOn(system))
                                .isEmpty())
                .filter(system -> group.resources().active(instance.system()).stream()
                        .noneMatch(resource -> resource.disabledOn().contains(system)))
                .filter(system -> canSwitch(instance, system)
                        || group.links().stream().allMatch(link -> online.serves(link, system)))
                .filter(system -> vcs.groups().stream().noneMatch(other -> excludes(other, group, system, online)));
    }

    /** A parent on another system starts again where it was. */
    private List<String> candidates(Instance instance) {
        ServiceGroup group = instance.group();
        if (!stops.isOnHost(instance)) {
            return List.of(instance.system());
        }
        return !group.parallel() && (switchGroups || group.isClusterService()) ? group.systems() : List.of();
    }

    /**
     * Whether a plain switch satisfies all dependencies of the group. A soft child that may run on any system is needed
     * only during the switch. It still runs then, because children stop after their parents.
     */
    private boolean canSwitch(Instance instance, String system) {
        return instance.group().links().stream()
                .allMatch(link ->
                        (link.firm() || link.needsSameSystem() ? onlineThroughout : onlineBefore).serves(link, system));
    }

    /** Whether a link between the two groups, in either direction, keeps {@code group} off the system. */
    private boolean excludes(ServiceGroup other, ServiceGroup group, String system, Placement online) {
        Set<String> staying = activeThroughout.systems(other.name());
        boolean willBeThere =
                staying.contains(system) || online.systems(other.name()).contains(system);
        boolean isEverThere = willBeThere || other.isActive(system);
        return group.linksTo(other).anyMatch(link -> link.forbidsSameSystem() && isEverThere)
                || other.linksTo(group).anyMatch(link -> switch (link.location()) {
                    case APART -> isEverThere;
                    case REMOTE -> willBeThere;
                    case LOCAL, SITE -> !group.parallel() && !staying.isEmpty() && !willBeThere;
                    case GLOBAL -> false;
                });
    }

    private GroupMove move(Instance instance, Optional<String> target, Collection<GroupMove> ofChildren) {
        boolean isOnHost = stops.isOnHost(instance);
        boolean waits = target.map(system -> !canSwitch(instance, system)).orElse(!isOnHost);
        return new GroupMove(
                instance.name(),
                target.orElse(""),
                stops.isLate(instance),
                isOnHost ? "" : instance.system(),
                waits ? awaited(instance.group(), target.orElse(instance.system()), ofChildren) : List.of(),
                isOnHost ? pointsOf(instance.group()) : List.of(),
                GroupContents.of(instance.group(), instance.system(), stops.programOrder(instance), List.of()),
                false,
                "",
                0);
    }

    /** Returns the groups of the leaving node whose moves take a child away from the parent, directly or not. */
    private List<String> awaited(ServiceGroup parent, String system, Collection<GroupMove> ofChildren) {
        return parent.links().stream()
                .filter(link -> !onlineThroughout.serves(link, system))
                .flatMap(link -> ofChildren.stream().filter(move -> move.group().equals(link.child())))
                .flatMap(move -> Stream.concat(
                        move.waitsFor().stream(), move.leavesNode() ? Stream.of(move.group()) : Stream.empty()))
                .distinct()
                .sorted()
                .toList();
    }
}
