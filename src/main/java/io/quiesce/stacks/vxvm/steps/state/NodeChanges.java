package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.APPLICATION;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.GROUP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MEMBERSHIP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MOUNT;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.PRIMARY;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Reads the open changes of the nodes. They tell what is still to be put back, and each run's {@link LeaveRecord} tells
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
        Remedy rejoin = new Remedy(Vxvm.REJOIN, node);
        List<OpenChanges.Entry> entries = open.entries(cluster).stream()
                .filter(entry -> entry.change().node().equals(node)
                        || rejoin.equals(entry.change().remedy()))
                .toList();
        Map<String, Instant> runs = new LinkedHashMap<>();
        entries.reversed().forEach(entry -> runs.putIfAbsent(entry.runId(), entry.since()));
        LeaveRecord taken = LeaveRecord.EMPTY;
        boolean isOut = !names(cluster, node, MEMBERSHIP).isEmpty();
        for (Map.Entry<String, Instant> earlier : runs.entrySet()) {
            LeaveRecord record = records.find(earlier.getKey(), node);
            if (!record.equals(LeaveRecord.EMPTY.withNode(node))) {
                taken = taken.followedBy(stillOpen(cluster, withLateHalts(cluster, earlier.getKey(), record)))
                        .withLeave(isOut ? LeaveProgress.OUT : LeaveProgress.NOT_ASKED);
                all = Optional.of(new DatedLeaveRecord(earlier.getKey(), earlier.getValue(), taken));
            }
        }
        return all;
    }

    /** Returns the shutdowns of the cluster that have left something for a restart, the earliest first. */
    public List<String> findShutdowns(String cluster) {
        return open.entries(cluster).reversed().stream()
                .filter(entry -> LeaveChanges.RESTART.equals(entry.change().remedy()))
                .map(OpenChanges.Entry::runId)
                .distinct()
                .toList();
    }

    /** Returns the nodes that a run for one node has taken out of the cluster. */
    public List<String> findTakenOut(String cluster) {
        return open.findByCluster(cluster).stream()
                .filter(change -> change.is(MEMBERSHIP.id()) && !LeaveChanges.RESTART.equals(change.remedy()))
                .map(OpenChange::node)
                .toList();
    }

    /** Keeps what is still to be put back. */
    public LeaveRecord stillOpen(String cluster, LeaveRecord record) {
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
}
