package io.quiesce.runbooks;

import io.quiesce.plan.Finding;
import io.quiesce.runbooks.rules.ReviewedException;
import io.quiesce.runbooks.rules.Submission;
import java.util.List;
import java.util.Optional;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Tells the approver of a plan which rules the run's diagrams break on purpose. */
@Component
final class DrawnExceptions implements DiagramFindings {

    private final ObjectProvider<RuntimeService> runtime;
    private final ObjectProvider<RepositoryService> repository;

    DrawnExceptions(ObjectProvider<RuntimeService> runtime, ObjectProvider<RepositoryService> repository) {
        this.runtime = runtime;
        this.repository = repository;
    }

    /** Returns one finding for each exception to a rule, with the reason that the editor gave. */
    @Override
    public List<Finding> of(String rootId) {
        ProcessInstance run = runtime.getObject()
                .createProcessInstanceQuery()
                .processInstanceId(rootId)
                .singleResult();
        if (run == null) {
            return List.of();
        }
        String deployment = repository
                .getObject()
                .getProcessDefinition(run.getProcessDefinitionId())
                .getDeploymentId();
        Submission submission = new Submission(DeployedFiles.of(repository.getObject(), deployment), Optional.empty());
        return ReviewedException.in(submission).stream()
                .map(exception -> Finding.needsConsent(
                        exception.name(),
                        "The diagram breaks the rule '%s' here on purpose: %s"
                                .formatted(exception.rule().id(), exception.reason())))
                .toList();
    }
}
