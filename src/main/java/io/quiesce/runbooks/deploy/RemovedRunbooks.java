package io.quiesce.runbooks.deploy;

import io.quiesce.inventory.Stack;
import java.util.List;
import java.util.function.Predicate;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.camunda.bpm.engine.runtime.Job;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Keeps what has left the watched folder from starting by itself: a diagram loses its timers, and a check is no longer
 * offered. Runs in progress go on. A file that returns is deployed afresh. Thread-safe.
 */
@Component
record RemovedRunbooks(
        DeployedRunbooks deployed,
        RepositoryService repository,
        ManagementService jobs,
        TransactionTemplate transaction) {

    private static final Logger log = LoggerFactory.getLogger(RemovedRunbooks.class);

    void retireAllBut(Predicate<String> isPresent) {
        deployed.idsFrom(DeploymentSource.WATCHED).stream()
                .filter(isPresent.negate())
                .forEach(runbook -> transaction.executeWithoutResult(_ -> retire(runbook)));
    }

    private void retire(String runbook) {
        if (deployed.findForUpdate(DeploymentSource.WATCHED, runbook).isEmpty()) {
            return;
        }
        deployed.deploymentOfLatestVersion(runbook)
                .map(id -> repository.createDeploymentQuery().deploymentId(id).singleResult())
                .filter(deployment -> DeploymentSource.WATCHED.sourceName().equals(deployment.getSource()))
                .map(deployment -> repository
                        .createProcessDefinitionQuery()
                        .deploymentId(deployment.getId())
                        .processDefinitionKey(runbook)
                        .singleResult())
                .ifPresent(this::retire);
    }

    private void retire(ProcessDefinition version) {
        List<Job> timers = jobs.createJobQuery().timers().processDefinitionKey(version.getKey()).list().stream()
                .filter(timer -> timer.getProcessInstanceId() == null)
                .toList();
        timers.forEach(timer -> jobs.deleteJob(timer.getId()));
        boolean isCheck = version.getKey().startsWith(Stack.CHECKS);
        if (isCheck) {
            repository.suspendProcessDefinitionById(version.getId());
        }
        if (isCheck || !timers.isEmpty()) {
            deployed.forget(DeploymentSource.WATCHED, version.getKey());
            log.info(
                    "{} has left the watched folder, and {}",
                    version.getKey(),
                    isCheck ? "is no longer offered" : "no longer starts by its timer");
        }
    }
}
