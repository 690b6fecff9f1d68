package io.quiesce.stacks.vxvm.steps.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.plan.LeaveActions;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.RemainingCode;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of the pre-flight checks before a leave.
 *
 * @param reboots whether the run goes on to reboot the node and bring it back
 * @param earlier what earlier runs stopped or moved on the node, which a reboot restores too. Its progress is
 *     {@code OUT} if the node has left already
 * @param powersOff whether the run goes on to power the node off
 */
public record LeavePreflightResult(
        LeavePlan plan,
        List<Finding> findings,
        boolean reboots,
        LeaveRecord earlier,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean powersOff)
        implements PreflightResult.WithPlan {

    public static final String REBOOT = "vxvm-reboot-node";

    public LeavePreflightResult {
        findings = List.copyOf(findings);
        earlier = earlier == null ? LeaveRecord.EMPTY : earlier;
    }

    public boolean detachesMirrors() {
        return findings.stream()
                .anyMatch(finding -> RemainingCode.MIRROR_GOES.id().equals(finding.code()));
    }

    public boolean closesPorts() {
        return reboots || powersOff;
    }

    /** Whether the run stops or reboots a node that has left already. */
    public boolean resumes() {
        return earlier.leave() == LeaveProgress.OUT;
    }

    @Override
    public String hash() {
        if (!closesPorts()) {
            return plan.hash();
        }
        Canonical text = new Canonical(plan.hash()).add(reboots ? "reboots" : "powers off");

        RejoinPlan.undoingByKind(earlier).forEach(text::add);
        return (resumes() ? text.add("resumes") : text).sha256();
    }

    @Override
    public List<PlannedAction> actions() {
        return actions(List.of());
    }

    /** @param applications the inventory's applications, whose commands the rows show */
    List<PlannedAction> actions(List<Application> applications) {
        List<PlannedAction> actions = new ArrayList<>(
                LeaveActions.list(List.of(plan), resumes() ? List.of(plan.node()) : List.of(), applications));
        if (closesPorts()) {
            actions.addAll(LeaveActions.closingPorts(List.of(plan)));
        }
        if (reboots) {
            actions.addAll(
                    RejoinPlan.afterReboot(plan, earlier).actions(RejoinPlan.takenBy(plan, earlier), applications));
        }
        return actions;
    }

    /**
     * If groups stay where they were switched, the earlier reboots of a series hand some to this node. The plan announces
     * that they move again, so its approval covers whatever keeps each of them running on another system.
     */
    @Override
    public boolean isCoveredByApprovalOf(PreflightResult other) {
        return other instanceof LeavePreflightResult agreed
                && agreed.keepsGroups()
                && keepsGroups()
                && agreed.withoutFailovers()
                        .actions()
                        .containsAll(withoutFailovers().actions());
    }

    private boolean keepsGroups() {
        return findings.stream().anyMatch(finding -> VcsCode.GROUPS_STAY.id().equals(finding.code()));
    }

    private LeavePreflightResult withoutFailovers() {
        List<GroupMove> others = plan.moves().stream()
                .filter(move -> !move.leavesNode() || move.to().isEmpty())
                .toList();
        return new LeavePreflightResult(plan.withMoves(others), findings, reboots, earlier, powersOff);
    }

    /** The steps that move groups, CFS primaries and the master role send changes to the remaining members too. */
    @Override
    public boolean isInScope(NodeScope scope, String node) {
        return scope == NodeScope.CLUSTER
                || (scope == NodeScope.LEAVING_NODE && plan.node().equals(node));
    }
}
