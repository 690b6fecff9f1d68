package io.quiesce.stacks.vxvm.vcs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One request to VCS that carries out a {@link GroupMove}, or undoes it. The plan shows these requests, and the steps
 * send the first one that is not done. Pure.
 *
 * @param awaited the moves that {@link GroupMove#waitsFor} names
 * @param host the system that leaves or returns
 */
public record GroupRequest(Kind kind, GroupMove move, List<GroupMove> awaited, String host) {

    /** A leave either switches a group, or stops it and perhaps starts it later. A rejoin has the same two options. */
    public enum Kind {
        STOP,
        SWITCH,
        START,
        STOP_FOR_RETURN,
        SWITCH_BACK,
        START_AT_ORIGIN
    }

    /** Returns the requests of a leave before its drain, or those after it. */
    public static List<GroupRequest> leaving(List<GroupMove> moves, String host, boolean afterDrain) {
        List<GroupRequest> stops = new ArrayList<>();
        Deque<GroupRequest> starts = new ArrayDeque<>();
        for (GroupMove move : moves) {
            List<GroupMove> awaited = awaitedBy(move, moves);
            if (move.mounts() == afterDrain) {
                stops.add(new GroupRequest(
                        move.to().isEmpty() || move.restarts() ? Kind.STOP : Kind.SWITCH, move, awaited, host));
            }
            if (move.restarts() && awaited.stream().anyMatch(GroupMove::mounts) == afterDrain) {
                starts.push(new GroupRequest(Kind.START, move, awaited, host));
            }
        }
        return Stream.concat(stops.stream(), starts.stream()).toList();
    }

    /** Returns the requests that bring back the groups with mounts, or those that then bring back the others. */
    public static List<GroupRequest> returning(List<GroupMove> moves, String host, boolean mounts) {
        List<GroupRequest> stops = new ArrayList<>();
        Deque<GroupRequest> starts = new ArrayDeque<>();
        for (GroupMove move : moves) {
            List<GroupMove> awaited = awaitedBy(move, moves);
            if (move.restarts() && !awaited.isEmpty() && awaited.stream().anyMatch(GroupMove::mounts) == mounts) {
                stops.add(new GroupRequest(Kind.STOP_FOR_RETURN, move, awaited, host));
            }
            if (move.mounts() == mounts) {
                Kind kind = move.to().isEmpty() || move.restarts() ? Kind.START_AT_ORIGIN : Kind.SWITCH_BACK;
                starts.push(new GroupRequest(kind, move, awaited, host));
            }
        }
        return Stream.concat(stops.stream(), starts.stream()).toList();
    }

    private static List<GroupMove> awaitedBy(GroupMove move, List<GroupMove> moves) {
        return moves.stream()
                .filter(other -> other.leavesNode() && move.waitsFor().contains(other.group()))
                .toList();
    }

    /** Whether the request stops the group where it ran before the leave. */
    public boolean takesAway() {
        return kind == Kind.STOP || kind == Kind.SWITCH;
    }

    /** Whether the request starts the group where it ran before the leave. */
    public boolean putsBack() {
        return kind == Kind.SWITCH_BACK || kind == Kind.START_AT_ORIGIN || (kind == Kind.START && !move.leavesNode());
    }

    /**
     * Describes the request for the plan. The texts of a rejoin are hashed in stored plans, and must not be reworded.
     */
    public String description() {
        String where = move.leavesNode() ? "" : " on " + move.from();
        String effect = move.mounts() && move.leavesNode() ? ", which unmounts its file systems" : "";
        String group = "the service group " + move.group();
        return switch (kind) {
            case STOP -> "take " + group + " offline" + where + effect;
            case SWITCH -> "switch " + group + " to " + move.to();
            case START -> "bring " + group + " online on " + move.to();
            case STOP_FOR_RETURN -> "take " + group + " offline on " + move.to();
            case SWITCH_BACK -> "switch " + group + " back from " + move.to();
            case START_AT_ORIGIN -> "bring " + group + " online" + where;
        };
    }

    /** Returns the command for a group that is where the plan expects it. */
    public GroupCommand planned() {
        return switch (kind) {
            case STOP -> GroupCommand.offline(move.group(), origin());
            case SWITCH -> GroupCommand.switchTo(move.group(), move.to());
            case START -> GroupCommand.online(move.group(), move.to());
            case STOP_FOR_RETURN -> GroupCommand.offline(move.group(), move.to());
            case SWITCH_BACK -> GroupCommand.switchTo(move.group(), host);
            case START_AT_ORIGIN -> GroupCommand.online(move.group(), origin());
        };
    }

    /** Returns the command for the group as it is now. A failover or an administrator may have moved or stopped it. */
    public GroupCommand commandFor(ServiceGroup group) {
        String system = planned().system();
        Optional<String> elsewhere = group.activeSystems().stream()
                .filter(other -> !group.parallel() && !other.equals(system))
                .findFirst();
        return switch (kind) {
            case STOP, START -> planned();
            case STOP_FOR_RETURN -> GroupCommand.offline(group.name(), elsewhere.orElse(system));
            case SWITCH, SWITCH_BACK, START_AT_ORIGIN ->
                elsewhere.isPresent()
                        ? GroupCommand.switchTo(group.name(), system)
                        : GroupCommand.online(group.name(), system);
        };
    }

    /**
     * Whether the cluster shows the request's effect, or no longer needs it. A group that VCS has failed over from its
     * target to a third system has moved too.
     *
     * @param begun the moves that the run has begun. If another group is offline, somebody else has stopped it, and the
     *     leave does not start it
     */
    public boolean isDone(Vcs vcs, Collection<GroupMove> begun) {
        return vcs.group(move.group())
                .filter(group -> isDone(vcs, group, begun.contains(move)))
                .isPresent();
    }

    private boolean isDone(Vcs vcs, ServiceGroup group, boolean isBegun) {
        boolean runsElsewhere = group.parallel()
                ? group.isOnline(origin())
                : group.systems().stream().anyMatch(system -> !system.equals(host) && group.isOnline(system));
        return switch (kind) {
            case STOP ->
                group.isOffline(origin())
                        || (!move.leavesNode()
                                && awaited.stream().allMatch(child -> vcs.isOffline(child.group(), host)));
            case SWITCH ->
                group.isOffline(host)
                        && (runsElsewhere || (!isBegun && group.activeSystems().isEmpty()));
            case START -> runsElsewhere || !isBegun;
            case STOP_FOR_RETURN ->
                !group.isActive(commandFor(group).system())
                        || awaited.stream().allMatch(child -> vcs.isOnline(child.group(), host));
            case SWITCH_BACK, START_AT_ORIGIN -> group.isOnline(origin()) || (!move.leavesNode() && runsElsewhere);
        };
    }

    /** Returns the first frozen group among this one and those for which it is about to stop. */
    public Optional<String> frozenGroup(Vcs vcs) {
        return involved()
                .flatMap(one -> vcs.group(one.group()).stream())
                .filter(ServiceGroup::frozen)
                .map(ServiceGroup::name)
                .findFirst();
    }

    /** Says why a target cannot take its group now. A parent must not stop for a child that cannot move. */
    public Optional<String> obstacleAtTarget(Vcs vcs) {
        boolean isOfLeave = takesAway() || kind == Kind.START;
        return involved()
                .filter(one -> !isOfLeave || !one.to().isEmpty())
                .flatMap(one -> vcs
                        .group(one.group())
                        .flatMap(group -> vcs.obstacleToStart(group, isOfLeave ? one.to() : one.origin(host)))
                        .stream())
                .findFirst();
    }

    private Stream<GroupMove> involved() {
        boolean stopsForChildren = kind == Kind.STOP || kind == Kind.STOP_FOR_RETURN;
        return Stream.concat(Stream.of(move), stopsForChildren ? awaited.stream() : Stream.empty());
    }

    private String origin() {
        return move.origin(host);
    }
}
