package io.quiesce.runbooks.deploy;

import io.quiesce.core.facts.Finding;
import io.quiesce.runbooks.rules.RuleExemption;
import io.quiesce.runbooks.rules.model.Submission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.stereotype.Component;

/** Provides plan findings that show the approver which rules the run's diagrams break on purpose. */
@Component
final class RuleExemptionFindings implements DiagramFindings {

    private final DeployedDiagram deployed;
    private final Map<String, List<Finding>> byDefinition = new ConcurrentHashMap<>();

    RuleExemptionFindings(DeployedDiagram deployed) {
        this.deployed = deployed;
    }

    /** Returns one finding for each exception to a rule, with the reason that the editor gave. */
    @Override
    public List<Finding> findByRun(String runId) {
        return deployed.definitionOf(runId)
                .map(id -> byDefinition.computeIfAbsent(id, this::read))
                .orElse(List.of());
    }

    private List<Finding> read(String definitionId) {
        return RuleExemption.findAll(new Submission(deployed.filesOf(definitionId), Optional.empty())).stream()
                .map(exception -> Finding.needsConsent(
                        exception.name(),
                        DiagramCode.RULE_EXCEPTION,
                        exception.rule().id(),
                        exception.reason()))
                .toList();
    }
}
