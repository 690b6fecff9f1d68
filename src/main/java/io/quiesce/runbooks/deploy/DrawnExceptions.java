package io.quiesce.runbooks.deploy;

import io.quiesce.core.facts.Finding;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.checks.ReviewedException;
import io.quiesce.runbooks.rules.model.Submission;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Tells the approver of a plan which rules the run's diagrams break on purpose. */
@Component
final class DrawnExceptions implements DiagramFindings {

    private final DeployedDiagram deployed;

    DrawnExceptions(DeployedDiagram deployed) {
        this.deployed = deployed;
    }

    /** Returns one finding for each exception to a rule, with the reason that the editor gave. */
    @Override
    public List<Finding> of(String runId) {
        Map<String, FileText> files =
                deployed.definitionOf(runId).map(deployed::filesOf).orElse(Map.of());
        return ReviewedException.in(new Submission(files, Optional.empty())).stream()
                .map(exception -> Finding.needsConsent(
                        exception.name(),
                        DiagramCode.RULE_EXCEPTION,
                        exception.rule().id(),
                        exception.reason()))
                .toList();
    }
}
