package io.quiesce.stacks.vxvm.vcs;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;

/**
 * What a leave does to a service group on one system. Plans and records store it. Older ones lack some of
 * the components after {@code mounts}.
 *
 * @param to the system on which the group runs afterwards; empty if it is only taken offline
 * @param mounts whether the group is stopped after the drain: it mounts file systems on the leaving node, or such a group
 *     needs it. In older records, a group with both programs and mounts stops before the drain
 * @param from empty for a group on the leaving node. Otherwise the system of a parent that must stop for its child
 * @param waitsFor the groups of the leaving node that must move while this one is offline; empty for a plain switch
 * @param points the mount points of the group on the leaving node
 * @param stays whether the way back leaves the group where it runs
 * @param home the node from which an earlier leave has moved the group here, and to which it returns; usually empty
 * @param turn the group's place in the order of all nodes' groups, from 1, if the whole cluster stops; otherwise 0
 */
public record GroupMove(
        String group,
        String to,
        boolean mounts,
        String from,
        List<String> waitsFor,
        List<String> points,
        GroupContents contents,
        boolean stays,
        String home,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int turn) {

    public GroupMove {
        from = from == null ? "" : from;
        waitsFor = waitsFor == null ? List.of() : List.copyOf(waitsFor);
        points = points == null ? List.of() : List.copyOf(points);
        contents = contents == null ? GroupContents.UNKNOWN : contents;
        home = home == null ? "" : home;
    }

    /** A move whose contents are not known. */
    public GroupMove(String group, String to, boolean mounts, String from, List<String> waitsFor, List<String> points) {
        this(group, to, mounts, from, waitsFor, points, GroupContents.UNKNOWN, false, "", 0);
    }

    /** A move from the leaving node that waits for no other. */
    public GroupMove(String group, String to, boolean mounts) {
        this(group, to, mounts, "", List.of(), List.of());
    }

    public GroupMove withContents(GroupContents other) {
        return new GroupMove(group, to, mounts, from, waitsFor, points, other, stays, home, turn);
    }

    public GroupMove staying(boolean isStaying) {
        return new GroupMove(group, to, mounts, from, waitsFor, points, contents, isStaying, home, turn);
    }

    GroupMove runningOn(String system) {
        return new GroupMove(group, system, mounts, from, waitsFor, points, contents, stays, home, turn);
    }

    GroupMove atTurn(int place) {
        return new GroupMove(group, to, mounts, from, waitsFor, points, contents, stays, home, place);
    }

    public GroupMove belongingTo(String node) {
        return new GroupMove(group, to, mounts, from, waitsFor, points, contents, stays, node, turn);
    }

    /** Returns the move of a parent that only stops for its children, and starts again on this system. */
    GroupMove restartingOn(String system) {
        return new GroupMove(group, system, mounts, system, waitsFor, List.of(), contents, stays, "", turn);
    }

    /** Whether the group was on the leaving node only because its own node is out. */
    @JsonIgnore
    public boolean isVisitor() {
        return !home.isEmpty();
    }

    /** Whether nothing is left to put back. A failover group of another node, or of a shutdown, needs only to run somewhere. */
    public boolean isUndone(ServiceGroup now, String host) {
        return isOfOtherNode(now) || (turn > 0 && !now.parallel())
                ? now.systems().stream().anyMatch(system -> runsOn(now, system))
                : runsOn(now, origin(host));
    }

    boolean isOfOtherNode(ServiceGroup now) {
        return !now.parallel() && (isVisitor() || !leavesNode());
    }

    /** Returns a later move of the same group, which also remembers what this one found running. */
    public GroupMove followedBy(GroupMove later) {
        return later.withContents(contents.followedBy(later.contents));
    }

    public boolean leavesNode() {
        return from.isEmpty();
    }

    /** Whether the run stops programs of the group one by one. */
    public boolean stopsPrograms() {
        return !contents.programs().isEmpty();
    }

    /** Whether programs of the group keep running during the drain of the leaving node. */
    public boolean runsDuringDrain() {
        return mounts && contents.order() != GroupContents.ProgramOrder.NONE;
    }

    /** Whether this is the CVM group. The run stops only its programs, and the leave itself does the rest. */
    @JsonIgnore
    public boolean isOfCvm() {
        return contents.order() == GroupContents.ProgramOrder.LAST;
    }

    /** A switch may start only the resources that are online, so a group whose programs were stopped is never switched. */
    public boolean switches() {
        return !to.isEmpty() && waitsFor.isEmpty() && !stopsPrograms();
    }

    /** Whether the group runs on the system as it did before the move. */
    public boolean runsOn(ServiceGroup now, String system) {
        return contents.online().isEmpty() ? now.isOnline(system) : now.runsWith(contents.online(), system);
    }

    /** Returns the system, other than {@code host}, on which this instance of the group is active now. */
    public Optional<String> systemAway(ServiceGroup now, String host) {
        return now.activeSystems().stream()
                .filter(system -> now.parallel() ? system.equals(from) : !system.equals(host))
                .findFirst();
    }

    /** Whether the group stays offline until its children have moved. */
    public boolean restarts() {
        return !to.isEmpty() && !waitsFor.isEmpty();
    }

    /** Returns the system on which the group ran before the leave of {@code host}. */
    public String origin(String host) {
        return leavesNode() ? host : from;
    }

    /** Says what is true of the group while the move is in effect. */
    public String effect() {
        if (isOfCvm()) {
            return "without its programs";
        }
        if (to.isEmpty() || !leavesNode()) {
            return "offline";
        }
        return (switches() ? "switched to " : "offline here, to run on ") + to;
    }

    /** Names the open change. A parallel group can have one for each system. */
    public String label() {
        return leavesNode() ? group : group + " on " + from;
    }
}
