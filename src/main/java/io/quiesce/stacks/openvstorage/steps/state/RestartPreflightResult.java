package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.NodeScope;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import java.util.List;
import java.util.stream.Stream;

/** The result of the pre-flight checks before a restart: the plan, and the findings to read before approving it. */
public record RestartPreflightResult(RestartPlan plan, List<Finding> findings) implements PreflightResult.WithPlan {

    public static final String RESTART = "open-vstorage-restart";

    public RestartPreflightResult {
        findings = List.copyOf(findings);
    }

    /**
     * Whether this plan undoes another shutdown than the earlier plan did, but switches on no additional node. The
     * guests and the order of the masters may differ, because they come from the record of that shutdown.
     */
    @Override
    public boolean isCoveredByApprovalOf(PreflightResult earlier) {
        return earlier instanceof RestartPreflightResult agreed
                && !plan.shutdown().equals(agreed.plan.shutdown())
                && agreed.switchedOn().containsAll(switchedOn());
    }

    private List<String> switchedOn() {
        return Stream.of(plan.backends(), plan.masters(), plan.extras())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public boolean isInScope(NodeScope scope, String node) {
        return switch (scope) {
            case POWERED_ON -> !plan.leftAlone().contains(node);
            case GUEST_HOSTS ->
                plan.machines().stream().anyMatch(guest -> guest.node().equals(node));
            default -> scope == NodeScope.CLUSTER;
        };
    }
}
