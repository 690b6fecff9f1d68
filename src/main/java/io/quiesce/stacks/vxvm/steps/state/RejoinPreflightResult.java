package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PreflightResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of the pre-flight checks before a rejoin.
 *
 * @param taken what the run puts back; null in plans of formats 1 to 3
 */
public record RejoinPreflightResult(
        RejoinPlan plan, List<Finding> findings, @Nullable LeaveRecord taken) implements PreflightResult.WithPlan {

    public RejoinPreflightResult {
        findings = List.copyOf(findings);
    }
}
