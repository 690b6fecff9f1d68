package io.quiesce.stacks.vxvm.steps.state;

import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.APPLICATION;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.GROUP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MEMBERSHIP;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MIRRORS;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.MOUNT;
import static io.quiesce.stacks.vxvm.steps.state.ChangeKind.PRIMARY;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Records what a run takes from a node, both in its {@link LeaveRecord} and as open changes. */
public final class LeaveChanges {

    static final Remedy RESTART = new Remedy(Vxvm.RESTART, null);

    private LeaveChanges() {}

    /** Returns the run that puts back what this one takes from the node. */
    static Remedy remedy(Run run, String node) {
        return Leaves.isWholeCluster(run) ? RESTART : new Remedy(Vxvm.REJOIN, node);
    }

    /** Whether a shutdown of the cluster has left something for its restart. */
    public static boolean awaitsRestart(Run run) {
        return run.openChanges().all().stream().anyMatch(change -> RESTART.equals(change.remedy()));
    }

    /** Adds a change to the node's record, and opens it. Call it before the change is sent. */
    public static void recordAndOpen(Run run, String node, UnaryOperator<LeaveRecord> change) {
        LeaveRecord before = LeaveRecords.own(run, node);
        List<OpenChange> fresh = new ArrayList<>(toOpenChanges(change.apply(before)));
        fresh.removeAll(toOpenChanges(before));
        fresh.forEach(each -> run.openChanges().open(each.repairedBy(remedy(run, node))));
        LeaveRecords.change(run, node, change);
    }

    /**
     * Records the move and opens its change, even if the run has closed that change before. A parent group on another
     * node is stopped twice: once when its child leaves, and once when the child returns.
     */
    static void recordAndOpen(Run run, String node, GroupMove move, String effect, List<GroupMove> planned) {
        recordAndOpen(run, node, record -> record.withGroup(move).inOrderOf(planned));
        OpenChange change = toOpenChange(node, move, effect).repairedBy(remedy(run, node));
        if (!run.openChanges().onNodes(List.of(node)).contains(change)) {
            run.openChanges().open(change);
        }
    }

    /** Updates the open change of a group that was offline for its move, and now runs again. */
    static void markArrived(Run run, String node, GroupMove move) {
        if (run.openChanges().onNodes(List.of(node)).contains(toOpenChange(node, move))) {
            run.openChanges().open(toOpenChange(node, arrived(move)));
        }
    }

    /**
     * Lets the changes of other nodes say where this leave has moved their groups. Call it only at the end of the run:
     * the approver has accepted those changes in their earlier words.
     */
    public static void followVisitors(Run run) {
        run.memory().get(LeaveRecord.MEMO).stream()
                .filter(LeaveRecord::isPastReturn)
                .flatMap(record -> record.groups().stream())
                .filter(move -> move.isVisitor() && !move.to().isEmpty() && !move.stays())
                .forEach(move ->
                        run.openChanges().replace(GROUP.id(), move.label(), toOpenChange(move.home(), arrived(move))));
    }

    private static GroupMove arrived(GroupMove move) {
        return new GroupMove(move.group(), move.to(), move.mounts());
    }

    public static void openMirrors(Run run, String node) {
        run.openChanges().open(MIRRORS.toOpenChange(node, "", "the mirrors on its disks are detached or out of date"));
    }

    /** Closes a change that this step has seen undone. */
    public static void close(Run run, String node, ChangeKind kind, String name) {
        run.openChanges().close(node, kind.id(), name);
    }

    /** Ends the run's leave of a node that was out and is a member again, because somebody or a boot has joined it. */
    public static void closeIfJoined(Run run, String node, Membership now) {
        if (now.isMember() && LeaveRecords.own(run, node).leave() == LeaveProgress.OUT) {
            close(run, node, MEMBERSHIP, "");
            LeaveRecords.change(run, node, before -> before.withLeave(LeaveProgress.BACK));
        }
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
