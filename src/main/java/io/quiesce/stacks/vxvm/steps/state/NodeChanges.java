package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.APPLICATION;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.GROUP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MEMBERSHIP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MIRRORS;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MOUNT;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.PRIMARY;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Keeps the open changes of the nodes. They tell what is still to be put back, and each run's {@link LeaveRecord} tells
 * how, and in which order. Thread-safe.
 */
@Component
public final class NodeChanges {

    private final LeaveRecords records;
    private final OpenChanges open;

    NodeChanges(LeaveRecords records, OpenChanges open) {
        this.records = records;
        this.open = open;
    }

    /** Adds a change to the run's record, and opens it. Call it before the change is sent. */
    public void recordAndOpen(Run run, UnaryOperator<LeaveRecord> change) {
        String node = run.lock().setting("node");
        LeaveRecord before = run.memory().get(LeaveRecord.MEMO);
        List<OpenChange> fresh =
                new ArrayList<>(toOpenChanges(change.apply(before).withNode(node)));
        fresh.removeAll(toOpenChanges(before));
        fresh.forEach(run.openChanges()::open);
        run.memory().change(LeaveRecord.MEMO, record -> change.apply(record).withNode(node));
    }

    /**
     * Records the move and opens its change, even if the run has closed that change before. A parent group on another
     * node is stopped twice: once when its child leaves, and once when the child returns.
     */
    void recordAndOpen(Run run, GroupMove move, String effect, List<GroupMove> planned) {
        recordAndOpen(run, record -> record.withGroup(move).inOrderOf(planned));
        OpenChange change = toOpenChange(run.lock().setting("node"), move, effect);
        if (!run.openChanges().onNodes(List.of(change.node())).contains(change)) {
            run.openChanges().open(change);
        }
    }

    /** Updates the open change of a group that was offline for its move, and now runs again. */
    void markArrived(Run run, GroupMove move) {
        String node = run.lock().setting("node");
        if (run.openChanges().onNodes(List.of(node)).contains(toOpenChange(node, move))) {
            run.openChanges().open(toOpenChange(node, arrived(move)));
        }
    }

    /**
     * Lets the changes of other nodes say where this leave has moved their groups. Call it only at the end of the run:
     * the approver has accepted those changes in their earlier words.
     */
    public void followVisitors(Run run) {
        LeaveRecord record = run.memory().get(LeaveRecord.MEMO);
        record.groups().stream()
                .filter(move ->
                        record.isPastReturn() && move.isVisitor() && !move.to().isEmpty() && !move.stays())
                .forEach(move ->
                        run.openChanges().replace(GROUP.id(), move.label(), toOpenChange(move.home(), arrived(move))));
    }

    private static GroupMove arrived(GroupMove move) {
        return new GroupMove(move.group(), move.to(), move.mounts());
    }

    /** Maps each group or CFS primary to the node that has missed it for longest, unless that is this node. */
    public Map<String, String> homesElsewhere(String cluster, String node, ChangeKind kind) {
        Map<String, String> homes = open.findByCluster(cluster).stream()
                .filter(change -> change.is(kind.id()))
                .collect(Collectors.toMap(OpenChange::name, OpenChange::node, (newer, older) -> older, HashMap::new));
        homes.values().removeIf(node::equals);
        return homes;
    }

    /** Says how far the move of each group with programs and mounts has got, by the label of the move. */
    public Map<String, String> effectsOfGroups(String cluster, String node) {
        return open.findOnNodes(cluster, List.of(node)).stream()
                .filter(change -> change.is(GROUP.id()) && !change.detail().isEmpty())
                .collect(Collectors.toMap(OpenChange::name, OpenChange::detail));
    }

    public void openMirrors(Run run, String node) {
        run.openChanges().open(MIRRORS.toOpenChange(node, "", "the mirrors on its disks are detached or out of date"));
    }

    /** Closes a change that this step has seen undone. */
    public void close(Run run, String node, ChangeKind kind, String name) {
        run.openChanges().close(node, kind.id(), name);
    }

    /** Ends the run's leave if its node was out and is a member again, because somebody or a boot has joined it. */
    public void closeIfJoined(Run run, Membership now) {
        LeaveRecord record = run.memory().get(LeaveRecord.MEMO);

        if (now.isMember() && record.leave() == LeaveProgress.OUT) {
            close(run, record.node(), MEMBERSHIP, "");
            run.memory().change(LeaveRecord.MEMO, before -> before.withLeave(LeaveProgress.BACK));
        }
    }

    /** Adds the applications that the run has halted just before the reboot, because somebody had started them. */
    public LeaveRecord withLateHalts(String cluster, String runId, LeaveRecord record) {
        LeaveRecord all = record;
        for (OpenChanges.Entry entry : open.entries(cluster)) {
            OpenChange change = entry.change();
            if (entry.runId().equals(runId)
                    && change.is(APPLICATION.id())
                    && change.node().equals(record.node())) {
                all = all.withApplication(change.name());
            }
        }
        return all;
    }

    /** Returns the names of the node's open changes of this kind. */
    public List<String> names(String cluster, String node, ChangeKind kind) {
        return open.findOnNodes(cluster, List.of(node)).stream()
                .filter(change -> change.is(kind.id()))
                .map(OpenChange::name)
                .toList();
    }

    /**
     * Returns one record of all that runs have stopped or moved on the node and nobody has restored. It carries the id
     * of the last of these runs. Its progress is {@code OUT} if one of them has taken the node out of the cluster.
     */
    public Optional<DatedLeaveRecord> findPending(String cluster, String node) {
        Optional<DatedLeaveRecord> all = Optional.empty();
        Remedy rejoin = new Remedy(RejoinPreflightResult.REJOIN, node);
        List<OpenChanges.Entry> entries = open.entries(cluster).stream()
                .filter(entry -> entry.change().node().equals(node)
                        || rejoin.equals(entry.change().remedy()))
                .toList();
        Map<String, Instant> runs = new LinkedHashMap<>();
        LeaveRecord.lastFirst(entries).forEach(entry -> runs.putIfAbsent(entry.runId(), entry.since()));
        LeaveRecord taken = LeaveRecord.EMPTY;
        boolean isOut = !names(cluster, node, MEMBERSHIP).isEmpty();
        for (Map.Entry<String, Instant> earlier : runs.entrySet()) {
            LeaveRecord record = records.findByRun(earlier.getKey());
            if (record.node().equals(node)) {
                taken = taken.followedBy(stillOpen(cluster, withLateHalts(cluster, earlier.getKey(), record)))
                        .withLeave(isOut ? LeaveProgress.OUT : LeaveProgress.NOT_ASKED);
                all = Optional.of(new DatedLeaveRecord(earlier.getKey(), earlier.getValue(), taken));
            }
        }
        return all;
    }

    private LeaveRecord stillOpen(String cluster, LeaveRecord record) {
        return new LeaveRecord(
                record.node(),
                groupsToReturn(cluster, record.groups(), names(cluster, record.node(), GROUP)),
                stillOpen(cluster, record.node(), APPLICATION, record.applications(), name -> name),
                stillOpen(cluster, record.node(), MOUNT, record.mounts(), ClusterMount::point),
                stillOpen(cluster, record.node(), PRIMARY, record.primaries(), point -> point),
                record.leave(),
                Map.of(),
                record.mirrors());
    }

    /**
     * Returns the moves that are still open, and those of their parent groups. A parent that runs in its usual place
     * must still stop while its children move back. A move also counts while an application is stopped for it.
     */
    private List<GroupMove> groupsToReturn(String cluster, List<GroupMove> moves, List<String> open) {
        return moves.stream()
                .filter(move -> open.contains(move.label())
                        || !Collections.disjoint(move.waitsFor(), open)
                        || move.contents().applications().stream()
                                .anyMatch(one ->
                                        names(cluster, one.node(), APPLICATION).contains(one.name())))
                .toList();
    }

    private <T> List<T> stillOpen(
            String cluster, String node, ChangeKind kind, List<T> things, Function<T, String> name) {
        List<String> names = names(cluster, node, kind);
        return things.stream()
                .filter(thing -> names.contains(name.apply(thing)))
                .toList();
    }

    private static OpenChange toOpenChange(String node, GroupMove move) {
        return toOpenChange(node, move, move.effect());
    }

    private static OpenChange toOpenChange(String node, GroupMove move, String effect) {
        String phrase = move.leavesNode() ? "the service group %s is %s" : "a dependent service group, %s, is %s";
        return GROUP.toOpenChange(node, move.label(), phrase.formatted(move.label(), effect))
                .withDetail(move.stopsPrograms() ? effect : "");
    }

    static List<OpenChange> toOpenChanges(LeaveRecord record) {
        String node = record.node();
        List<OpenChange> changes = new ArrayList<>();
        record.groups().forEach(move -> changes.add(toOpenChange(node, move)));
        record.applications().forEach(name -> changes.add(APPLICATION.toOpenChange(node, name, name + " is stopped")));
        record.primaries()
                .forEach(point ->
                        changes.add(PRIMARY.toOpenChange(node, point, "another node is the CFS primary of " + point)));
        record.mounts()
                .forEach(
                        mount -> changes.add(MOUNT.toOpenChange(node, mount.point(), mount.point() + " is unmounted")));
        if (record.isPastReturn()) {
            changes.add(MEMBERSHIP.toOpenChange(node, "", "the node is out of the cluster"));
        }
        return changes;
    }
}
