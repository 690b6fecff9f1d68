package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.inventory.Application;
import io.quiesce.stacks.vxvm.plan.LeaveActions;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of the pre-flight checks before the shutdown of a whole cluster.
 *
 * @param leaves one for each node that goes off, in the order in which they leave
 * @param out those of the nodes that have left already
 */
public record ClusterShutdown(String cluster, List<LeavePlan> leaves, List<String> out, List<Finding> findings)
        implements PreflightResult {

    public ClusterShutdown {
        leaves = List.copyOf(leaves);
        out = List.copyOf(out);
        findings = List.copyOf(findings);
    }

    @Override
    public String hash() {
        return new Canonical("quiesce vxvm shutdown plan 1")
                .add(cluster)
                .list("leaves", leaves.stream().map(LeavePlan::hash).toList())
                .list("out", out)
                .sha256();
    }

    @Override
    public List<PlannedAction> actions() {
        return actions(List.of());
    }

    List<PlannedAction> actions(List<Application> applications) {
        return Stream.concat(
                        LeaveActions.list(leaves, out, applications).stream(),
                        LeaveActions.closingPorts(leaves).stream())
                .toList();
    }

    @Override
    public boolean isInScope(NodeScope scope, String node) {
        return (scope == NodeScope.CLUSTER || scope == NodeScope.LEAVING_NODE)
                && leaves.stream().anyMatch(plan -> plan.node().equals(node));
    }
}
