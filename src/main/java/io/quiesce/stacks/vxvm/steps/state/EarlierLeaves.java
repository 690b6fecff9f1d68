package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.steps.state.LeaveRecords.DatedLeaveRecord;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Reads the plans by which earlier runs took nodes out. They tell what a node that is off cannot. Thread-safe. */
@Component
public final class EarlierLeaves {

    private final Plans plans;
    private final PlanTypes types;
    private final NodeChanges changes;

    EarlierLeaves(Plans plans, PlanTypes types, NodeChanges changes) {
        this.plans = plans;
        this.types = types;
        this.changes = changes;
    }

    /** Returns the leave that the run has planned for the node. */
    public Optional<LeavePlan> find(String runId, String node) {
        return leavesOf(runId).filter(leave -> leave.node().equals(node)).findFirst();
    }

    /** Returns the leaves of the shutdowns that still await their restart, by node and the earliest first. */
    public Map<String, List<LeavePlan>> ofShutdowns(String cluster) {
        return changes.findShutdowns(cluster).stream()
                .flatMap(this::leavesOf)
                .collect(Collectors.groupingBy(LeavePlan::node));
    }

    /**
     * Returns what a restart puts back on the node, whichever run took it. A node that is no member gets all that ran at the plan, because the
     * power may have gone before the shutdown had stopped it.
     */
    public LeaveRecord takenFrom(String cluster, String node, List<LeavePlan> leaves, boolean isMember) {
        LeaveRecord all = changes.findPending(cluster, node)
                .map(DatedLeaveRecord::record)
                .orElse(LeaveRecord.EMPTY)
                .withNode(node);
        // the earliest plan has seen the most groups, so its order counts
        for (LeavePlan leave : leaves.reversed()) {
            all = RejoinPlan.takenBy(leave, all);
        }
        all = all.withGroups(all.groups().stream()
                // a group that a leave has switched away starts where the shutdown found it
                .map(move -> move.staying(move.leavesNode() && !move.to().isEmpty()))
                .sorted(Comparator.comparing(GroupMove::turn))
                .toList());
        return isMember ? changes.stillOpen(cluster, all) : all;
    }

    private Stream<LeavePlan> leavesOf(String runId) {
        return plans.find(runId).stream()
                .flatMap(stored ->
                        types.typeOf(stored).map(type -> stored.document().stackPlan(type)).stream())
                .flatMap(plan -> switch (plan) {
                    case ClusterShutdown shutdown -> shutdown.leaves().stream();
                    case LeavePreflightResult leave -> Stream.of(leave.plan());
                    default -> Stream.empty();
                });
    }
}
