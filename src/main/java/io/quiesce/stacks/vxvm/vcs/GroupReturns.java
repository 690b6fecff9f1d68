package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.vcs.GroupContents.ProgramOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the way back of the service groups that a leave has moved. Pure. */
public final class GroupReturns {

    private GroupReturns() {}

    /**
     * Brings recorded moves up to date, since days may have passed: where each failover group runs now, and which programs
     * must stop before its mounts can return. Older records name no programs at all.
     */
    public static List<GroupMove> refresh(List<GroupMove> moves, Vcs vcs, String host) {
        return moves.stream()
                .map(move -> move.staying(false))
                .flatMap(move -> vcs
                        .group(move.group())
                        .map(group -> stillDue(move, group, moves, vcs, host))
                        .orElse(Optional.of(move))
                        .stream())
                .map(move -> vcs.group(move.group())
                        .flatMap(group -> move.systemAway(group, host).map(system -> refresh(move, group, system, vcs)))
                        .orElse(move))
                .toList();
    }

    /**
     * Plans the return after a shutdown of the cluster, in which VCS may have started failover groups on systems of its
     * choice. Such a group stays there, and a parent that needs it on the same system starts beside it.
     *
     * @param isNeededHere whether the node needs the group's file systems, so that the group must return all the same
     */
    public static List<GroupMove> inPlace(
            List<GroupMove> moves, Vcs vcs, String host, Predicate<GroupMove> isNeededHere) {
        return refresh(moves, vcs, host).stream()
                .map(move -> vcs.group(move.group())
                        .filter(group -> !group.parallel() && !isNeededHere.test(move))
                        .flatMap(group -> placeOf(group, vcs))
                        .filter(system -> !system.equals(host))
                        .map(system -> move.runningOn(system).staying(true))
                        .orElse(move.staying(false)))
                .toList();
    }

    private static Optional<String> placeOf(ServiceGroup group, Vcs vcs) {
        Stream<ServiceGroup> children = group.links().stream()
                .filter(GroupLink::needsSameSystem)
                .flatMap(link -> vcs.group(link.child()).stream())
                .filter(child -> !child.parallel());
        return Stream.concat(Stream.of(group), children)
                .flatMap(one -> one.activeSystems().stream())
                .findFirst();
    }

    /**
     * A group of another node is not brought here if it runs. It only restarts where it is, if a child must return. A
     * parent cannot start on a node that has left since, and returns with that node.
     */
    private static Optional<GroupMove> stillDue(
            GroupMove move, ServiceGroup group, List<GroupMove> moves, Vcs vcs, String host) {
        Optional<String> away = move.systemAway(group, host);
        if (move.isOfOtherNode(group)
                && away.filter(system -> move.runsOn(group, system)).isPresent()) {
            boolean awaitsChild = moves.stream()
                    .anyMatch(child -> child.leavesNode()
                            && !child.isVisitor()
                            && move.waitsFor().contains(child.group()));
            return away.filter(any -> awaitsChild || !move.leavesNode()).map(move::restartingOn);
        }
        boolean hasLostNode = away.isEmpty()
                && vcs.cvm().filter(cvm -> cvm.isOffline(move.from())).isPresent();
        return hasLostNode ? Optional.empty() : Optional.of(move);
    }

    private static GroupMove refresh(GroupMove move, ServiceGroup group, String system, Vcs vcs) {
        GroupMove found = move.leavesNode() ? move.runningOn(system) : move;
        if (!group.mounts()) {
            return found;
        }
        GroupContents recorded = move.contents();
        boolean isNeeded =
                vcs.groups().stream().anyMatch(parent -> parent.requires().contains(group.name()));
        ProgramOrder ifUnknown = isNeeded ? ProgramOrder.AFTER_PARENTS : ProgramOrder.FIRST;
        ProgramOrder order = recorded.order() == ProgramOrder.NONE ? ifUnknown : recorded.order();
        return found.withContents(
                GroupContents.of(group, system, order, recorded.online()).withApplications(recorded.applications()));
    }

    /**
     * Marks the moves whose groups can stay where they run. A group returns all the same if another one that returns needs
     * that, or if it must stop for a child that returns.
     *
     * @param mayStay whether the group of a move runs at its target, and nothing else calls it back
     */
    public static List<GroupMove> keep(List<GroupMove> moves, Vcs vcs, String host, Predicate<GroupMove> mayStay) {
        List<GroupMove> returning = closure(
                moves.stream()
                        .filter(move -> move.to().isEmpty() || !mayStay.test(move))
                        .toList(),
                moves,
                (one, other) -> callsBack(one, other, vcs, host));
        return moves.stream()
                .map(move -> move.staying(!returning.contains(move)))
                .toList();
    }

    /**
     * Returns the moves whose groups run elsewhere and cannot return, because the limits of the system leave no room.
     * That includes each group whose return would need one of them.
     */
    public static List<GroupMove> withoutRoom(List<GroupMove> moves, Vcs vcs, String host) {
        List<String> arriving = new ArrayList<>();
        List<GroupMove> stuck = new ArrayList<>();
        Map<Boolean, List<GroupMove>> byRunning = moves.stream()
                .filter(GroupMove::leavesNode)
                .collect(Collectors.partitioningBy(move -> vcs.isActive(move.group(), move.to())));
        byRunning.getOrDefault(false, List.of()).forEach(move -> arriving.add(move.group()));
        for (GroupMove move : byRunning.getOrDefault(true, List.of())) {
            if (vcs.group(move.group())
                    .flatMap(group -> vcs.shortage(group, host, arriving))
                    .isPresent()) {
                stuck.add(move);
            } else {
                arriving.add(move.group());
            }
        }
        return closure(stuck, moves, (one, other) -> callsBack(other, one, vcs, host));
    }

    /** Adds each move that one of those found so far draws after it. */
    private static List<GroupMove> closure(
            List<GroupMove> found, List<GroupMove> moves, BiPredicate<GroupMove, GroupMove> draws) {
        List<GroupMove> all = moves.stream()
                .filter(move -> found.contains(move) || found.stream().anyMatch(one -> draws.test(one, move)))
                .toList();
        return all.equals(found) ? all : closure(all, moves, draws);
    }

    private static boolean callsBack(GroupMove returning, GroupMove other, Vcs vcs, String host) {
        boolean wouldMeet = returning.origin(host).equals(other.to());
        return (returning.leavesNode() && other.waitsFor().contains(returning.group()))
                || (returning.leavesNode() && links(returning, other, vcs).anyMatch(GroupLink::needsSameSystem))
                || (wouldMeet
                        && Stream.concat(links(returning, other, vcs), links(other, returning, vcs))
                                .anyMatch(GroupLink::forbidsSameSystem));
    }

    private static Stream<GroupLink> links(GroupMove parent, GroupMove child, Vcs vcs) {
        return vcs.group(parent.group()).stream()
                .flatMap(group -> group.links().stream())
                .filter(link -> link.child().equals(child.group()));
    }
}
