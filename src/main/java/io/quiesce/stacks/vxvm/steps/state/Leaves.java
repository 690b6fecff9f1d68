package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the leaves of a run's approved plan: one, or one for each node if the run shuts the cluster down. */
public final class Leaves {

    /** The nodes of a shutdown whose leave is over, so that the next node may go. */
    public static final Memo<List<String>> OVER = Memo.ofNames("nodes whose leave is over");

    /** The nodes that are proved to have left cleanly. */
    public static final Memo<List<String>> CLEAN = Memo.ofNames("nodes that have left cleanly");

    private Leaves() {}

    /** Whether the run shuts down or restarts the cluster, as opposed to working on one node. */
    public static boolean isWholeCluster(Run run) {
        return !run.lock().settings().containsKey(NodeSelector.NODE);
    }

    /** Returns the leaves in their order, without the nodes that a shutdown on battery has left out since its plan. */
    public static List<LeavePlan> approved(Run run) {
        if (!isWholeCluster(run)) {
            return List.of(run.approvedPlan(LeavePreflightResult.class).plan());
        }
        Set<String> lost = run.participants().leftOut();
        List<LeavePlan> all = run.approvedPlan(ClusterShutdown.class).leaves();
        List<GroupMove> displaced = all.stream()
                .filter(plan -> lost.contains(plan.node()))
                .flatMap(plan -> plan.moves().stream())
                .filter(move -> !move.isOfCvm())
                .toList();
        return all.stream()
                .filter(plan -> !lost.contains(plan.node()))
                .map(plan -> plan.withMoves(withDisplaced(plan.moves(), displaced)))
                .map(plan -> plan.followedBy(
                        plan.survivors().stream()
                                .filter(node -> !lost.contains(node))
                                .toList(),
                        plan.primaries().stream()
                                .filter(primary -> !lost.contains(primary.toNode()))
                                .toList()))
                .toList();
    }

    /** VCS may have failed the groups of a lost node over to any other. */
    private static List<GroupMove> withDisplaced(List<GroupMove> own, List<GroupMove> displaced) {
        Map<String, GroupMove> byGroup = new LinkedHashMap<>();
        Stream.concat(own.stream(), displaced.stream()).forEach(move -> byGroup.putIfAbsent(move.group(), move));
        return byGroup.values().stream()
                .sorted(Comparator.comparing(GroupMove::turn))
                .toList();
    }

    /** Returns the leaves that are not over. The first is the one at hand. */
    public static List<LeavePlan> remaining(Run run) {
        if (!isWholeCluster(run)) {
            return approved(run);
        }
        List<String> over = run.memory().get(OVER);
        List<String> out = run.approvedPlan(ClusterShutdown.class).out();
        return approved(run).stream()
                .filter(plan -> !over.contains(plan.node()) && !out.contains(plan.node()))
                .toList();
    }

    /** Whether the run is about one node, and its plan passes the test. */
    public static boolean isOfOneNode(Run run, Predicate<LeavePreflightResult> test) {
        return !isWholeCluster(run) && test.test(run.approvedPlan(LeavePreflightResult.class));
    }
}
