package io.quiesce.stacks.vxvm.vcs;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One request to VCS that carries out a {@link GroupMove}, or undoes it. The plan shows these requests in the order of
 * {@link GroupSequence}, and the steps send the first one that is not done. Pure.
 *
 * @param program the resource to stop; empty if the request is about the whole group
 * @param awaited the moves that {@link GroupMove#waitsFor} names
 * @param host the system that leaves or returns
 */
public record GroupRequest(Kind kind, GroupMove move, String program, List<GroupMove> awaited, String host) {

    /** A leave either switches a group, or stops it and perhaps starts it later. A rejoin may also keep it where it is. */
    public enum Kind {
        STOP_PROGRAM,
        STOP,
        SWITCH,
        START,
        STOP_PROGRAM_FOR_RETURN,
        STOP_FOR_RETURN,
        SWITCH_BACK,
        START_AT_ORIGIN,
        KEEP;

        boolean isOfReturn() {
            return compareTo(STOP_PROGRAM_FOR_RETURN) >= 0;
        }
    }

    /** Returns the applications on other nodes that may start again once these requests are done. */
    public static List<GroupContents.PeerApplication> restartedApplications(List<GroupRequest> requests) {
        return requests.stream()
                .filter(GroupRequest::putsBack)
                .flatMap(request -> request.move.contents().applications().stream())
                .distinct()
                .toList();
    }

    /** Whether the request stops the group, or a part of it, where it ran before the leave. */
    public boolean takesAway() {
        return kind == Kind.STOP_PROGRAM || kind == Kind.STOP || kind == Kind.SWITCH;
    }

    /** Orders the requests of several nodes. The way back takes the groups in reverse. */
    public int turn() {
        return kind.isOfReturn() ? -move.turn() : move.turn();
    }

    public boolean stopsForReturn() {
        return kind == Kind.STOP_PROGRAM_FOR_RETURN || kind == Kind.STOP_FOR_RETURN;
    }

    /** Whether the move is no longer in effect once the request is done. */
    public boolean putsBack() {
        return (kind.isOfReturn() && !stopsForReturn()) || (kind == Kind.START && !move.leavesNode());
    }

    /** Whether a group of the leaving node runs on another once the request is done. */
    public boolean arrives() {
        return kind == Kind.SWITCH || (kind == Kind.START && move.leavesNode());
    }

    /** Whether the request begins an outage that lasts until some mounts have been drained. */
    public boolean beginsOutage(ServiceGroup group) {
        boolean stopsForMounts =
                kind == Kind.STOP && move.restarts() && awaited.stream().anyMatch(GroupMove::mounts);
        return (stopsForMounts || kind == Kind.STOP_PROGRAM || stopsForReturn()) && !isHalfStopped(group);
    }

    /** Whether a program that this move stops is down already, on the system where the request stops the group. */
    public boolean isHalfStopped(ServiceGroup group) {
        return stoppedOn(group)
                .filter(system -> !group.resources()
                        .missing(move.contents().programs(), system)
                        .isEmpty())
                .isPresent();
    }

    /** Returns the system on which the request's command stops the group or one of its programs. */
    public Optional<String> stoppedOn(ServiceGroup group) {
        GroupCommand command = commandFor(group);
        return switch (command.verb()) {
            case OFFLINE, STOP_RESOURCE -> Optional.of(command.system());
            case SWITCH -> activeApartFrom(command.system(), group);
            case ONLINE, START_RESOURCE -> Optional.empty();
        };
    }

    /**
     * Describes the request for the plan. The texts of a rejoin are hashed in stored plans, and must not be reworded.
     */
    public String description() {
        String where = move.leavesNode() ? "" : " on " + move.from();
        String effect = move.mounts() && !move.points().isEmpty() ? ", which unmounts its file systems" : "";
        String group = "the service group " + move.group();
        return switch (kind) {
            case STOP_PROGRAM -> "stop the resource " + program + " of " + group + where;
            case STOP -> "take " + group + " offline" + where + effect;
            case SWITCH -> "switch " + group + " to " + move.to();
            case START -> "bring " + group + " online on " + move.to();
            case STOP_PROGRAM_FOR_RETURN -> "stop the resource " + program + " of " + group + " on " + move.to();
            case STOP_FOR_RETURN -> "take " + group + " offline on " + move.to();
            case SWITCH_BACK -> "switch " + group + " back from " + move.to();
            case START_AT_ORIGIN ->
                move.isOfCvm()
                        ? "start the programs of " + group + ", unless the join has started them"
                        : "bring " + group + " online" + where;
            case KEEP -> "leave " + group + " on " + move.to() + ", and start it there if it runs nowhere";
        };
    }

    /** Says what is true of the group once a request that stops it has been sent. */
    public String effect(ServiceGroup group) {
        if (!program.isEmpty() && !move.isOfCvm()) {
            return "half stopped on " + commandFor(group).system();
        }
        return stopsForReturn() && move.leavesNode() ? "offline, to run here again" : move.effect();
    }

    /** Returns the command for a group that is where the plan expects it. */
    public GroupCommand planned() {
        return switch (kind) {
            case STOP_PROGRAM, STOP -> stopping(origin());
            case SWITCH -> GroupCommand.switchTo(move.group(), move.to());
            case START, KEEP -> GroupCommand.online(move.group(), move.to());
            case STOP_PROGRAM_FOR_RETURN, STOP_FOR_RETURN -> stopping(move.to());
            case SWITCH_BACK -> GroupCommand.switchTo(move.group(), host);
            case START_AT_ORIGIN ->
                move.isOfCvm()
                        ? GroupCommand.startResource(move.contents().programs().get(0), host)
                        : GroupCommand.online(move.group(), origin());
        };
    }

    private GroupCommand stopping(String system) {
        return program.isEmpty()
                ? GroupCommand.offline(move.group(), system)
                : GroupCommand.stopResource(program, system);
    }

    /** Returns the command for the group as it is now. A failover or an administrator may have moved or stopped it. */
    public GroupCommand commandFor(ServiceGroup group) {
        String system = planned().system();
        Optional<String> elsewhere = activeApartFrom(system, group);
        return switch (kind) {
            case STOP_PROGRAM, STOP -> planned();
            case STOP_PROGRAM_FOR_RETURN, STOP_FOR_RETURN -> stopping(elsewhere.orElse(system));
            case START, KEEP ->
                starting(group, elsewhere.filter(other -> !other.equals(host)).orElse(system));
            case SWITCH, SWITCH_BACK, START_AT_ORIGIN ->
                elsewhere.isPresent() ? GroupCommand.switchTo(group.name(), system) : starting(group, system);
        };
    }

    private static Optional<String> activeApartFrom(String system, ServiceGroup group) {
        return group.activeSystems().stream()
                .filter(other -> !group.parallel() && !other.equals(system))
                .findFirst();
    }

    /** A group that runs in part gets just the resources that it lacks, from the bottom up. */
    private GroupCommand starting(ServiceGroup group, String system) {
        List<String> missing = group.resources().missing(move.contents().online(), system);
        return missing.isEmpty() || !group.isActive(system) || group.isMovingAsAWhole(system)
                ? GroupCommand.online(group.name(), system)
                : GroupCommand.startResource(missing.getLast(), system);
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
                ? move.runsOn(group, origin())
                : group.systems().stream().anyMatch(system -> !system.equals(host) && move.runsOn(group, system));
        return switch (kind) {
            case STOP_PROGRAM, STOP ->
                isProgramStopped(group)
                        || group.isOffline(origin())
                        || (!move.leavesNode()
                                && awaited.stream().allMatch(child -> vcs.isOffline(child.group(), host)));
            case SWITCH ->
                group.isOffline(host)
                        && (runsElsewhere || (!isBegun && group.activeSystems().isEmpty()));
            case START -> runsElsewhere || !isBegun;
            case STOP_PROGRAM_FOR_RETURN, STOP_FOR_RETURN ->
                isProgramStopped(group) || !group.isActive(commandFor(group).system()) || mayKeepRunning(vcs, group);
            case SWITCH_BACK, START_AT_ORIGIN -> move.runsOn(group, origin()) || (!move.leavesNode() && runsElsewhere);
            case KEEP -> runsElsewhere || move.runsOn(group, origin());
        };
    }

    private boolean isProgramStopped(ServiceGroup group) {
        return !program.isEmpty()
                && group.resources().active(commandFor(group).system()).stream()
                        .noneMatch(one -> one.name().equals(program));
    }

    /** Once its children are back, a group needs no stop, unless it has programs and mounts and is still to return. */
    private boolean mayKeepRunning(Vcs vcs, ServiceGroup group) {
        return awaited.stream().allMatch(child -> vcs.isActive(child.group(), host))
                && !(move.leavesNode()
                        && move.stopsPrograms()
                        && activeApartFrom(host, group).isPresent());
    }

    /** Returns the first frozen group among this one and those for which it is about to stop. */
    public Optional<String> frozenGroup(Vcs vcs) {
        return involved()
                .flatMap(one -> vcs.group(one.group()).stream())
                .filter(ServiceGroup::frozen)
                .map(ServiceGroup::name)
                .findFirst();
    }

    /**
     * Says why the request would leave the group down: a target cannot take its group now, or a running parent would keep
     * VCS from finishing. Neither a parent nor a program must stop for a move that cannot take place.
     */
    public Optional<String> obstacle(Vcs vcs, ServiceGroup group) {
        return involved()
                .filter(one -> !destination(one).isEmpty())
                .flatMap(one -> vcs
                        .group(one.group())
                        .flatMap(found -> vcs.obstacleToStart(found, destination(one), boundFor(destination(one))))
                        .stream())
                .findFirst()
                .or(() -> stoppedOn(group)
                        .filter(any -> !program.isEmpty())
                        .flatMap(system -> vcs.parentThatNeeds(group, system))
                        .map("the service group %s still needs it"::formatted));
    }

    /** Returns the system on which the group is to run; empty if it is only taken offline. */
    public String destination() {
        return destination(move);
    }

    private String destination(GroupMove one) {
        return !kind.isOfReturn() || kind == Kind.KEEP ? one.to() : one.origin(host);
    }

    private List<String> boundFor(String system) {
        return involved()
                .filter(one -> destination(one).equals(system))
                .map(GroupMove::group)
                .toList();
    }

    /** Returns the systems on which VCS would start a failover group now, other than its destination and the run's node. */
    public List<String> alternatives(Vcs vcs, ServiceGroup group) {
        Placement online = Placement.of(vcs, ServiceGroup::isOnline);
        return group.systems().stream()
                .filter(system -> !group.parallel() && !group.isActive(system))
                .filter(system -> !system.equals(host) && !system.equals(destination()))
                .filter(system -> vcs.obstacleToStart(group, system, List.of()).isEmpty())
                .filter(system -> group.links().stream().allMatch(link -> online.allows(link, system)))
                .toList();
    }

    private Stream<GroupMove> involved() {
        return Stream.concat(Stream.of(move), takesAway() || stopsForReturn() ? awaited.stream() : Stream.empty());
    }

    private String origin() {
        return move.origin(host);
    }
}
