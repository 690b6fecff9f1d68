package io.quiesce.runbooks;

import org.camunda.bpm.engine.impl.HistoricProcessInstanceQueryImpl;
import org.camunda.bpm.engine.impl.RepositoryServiceImpl;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine's repository service. Logs which administrator deletes a deployment together with its runs, because no
 * page shows those runs afterwards.
 */
final class ToldDeletions extends RepositoryServiceImpl {

    private static final Logger log = LoggerFactory.getLogger(ToldDeletions.class);

    /** Cockpit and the REST API call this overload. */
    @Override
    public void deleteDeployment(
            String deployment, boolean cascade, boolean skipCustomListeners, boolean skipIoMappings) {
        long runs = cascade ? runsOf(deployment) : 0;
        super.deleteDeployment(deployment, cascade, skipCustomListeners, skipIoMappings);
        if (runs > 0) {
            String person = commandExecutor.execute(CommandContext::getAuthenticatedUserId);
            log.warn(
                    "{} has deleted the deployment {} with the records of {} runs and phases",
                    person == null ? "A program" : person,
                    deployment,
                    runs);
        }
    }

    private long runsOf(String deployment) {
        return createProcessDefinitionQuery().deploymentId(deployment).list().stream()
                .mapToLong(definition -> new HistoricProcessInstanceQueryImpl(commandExecutor)
                        .processDefinitionId(definition.getId())
                        .count())
                .sum();
    }
}
