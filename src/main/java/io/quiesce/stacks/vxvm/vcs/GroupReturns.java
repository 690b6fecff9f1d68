package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.vcs.GroupContents.ProgramOrder;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Plans the way back of the service groups that a leave has moved. Pure. */
public final class GroupReturns {

    private GroupReturns() {}

    /**
     * Brings recorded moves up to date, since days may have passed: where each failover group runs now, and which programs
     * must stop before its mounts can return. An earlier release has recorded no programs at all.
     */
    public static List<GroupMove> refresh(List<GroupMove> moves, Vcs vcs, String host) {
        return moves.stream()
                .map(move -> move.staying(false))
                .map(move -> vcs.group(move.group())
                        .flatMap(group -> move.systemAway(group, host).map(system -> refresh(move, group, system, vcs)))
                        .orElse(move))
                .toList();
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
        List<GroupMove> returning = withCalledBack(
                moves.stream()
                        .filter(move -> move.to().isEmpty() || !mayStay.test(move))
                        .toList(),
                moves,
                vcs,
                host);
        return moves.stream()
                .map(move -> move.staying(!returning.contains(move)))
                .toList();
    }

    private static List<GroupMove> withCalledBack(
            List<GroupMove> returning, List<GroupMove> moves, Vcs vcs, String host) {
        List<GroupMove> all = moves.stream()
                .filter(move -> returning.contains(move)
                        || returning.stream().anyMatch(other -> callsBack(other, move, vcs, host)))
                .toList();
        return all.equals(returning) ? all : withCalledBack(all, moves, vcs, host);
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
