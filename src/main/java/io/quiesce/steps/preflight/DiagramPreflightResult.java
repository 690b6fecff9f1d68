package io.quiesce.steps.preflight;

import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.PreflightResult;
import java.util.List;

/**
 * The pre-flight result of a run whose actions all come from its diagram. {@code WholePlan} adds those actions.
 *
 * @param mayBeOff whether unreachable nodes are expected, because the diagram switches them on
 */
public record DiagramPreflightResult(String cluster, boolean mayBeOff, List<Finding> findings)
        implements PreflightResult {

    public DiagramPreflightResult {
        findings = List.copyOf(findings);
    }

    @Override
    public String hash() {
        return new Canonical("quiesce drawn plan 1").add(cluster).sha256();
    }

    @Override
    public List<PlannedAction> actions() {
        return List.of();
    }
}
