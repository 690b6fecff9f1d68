package io.quiesce.runbooks.deploy;

import io.quiesce.runbooks.rules.model.Originals;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Tells whether a runbook's start form has fields unknown to its steps. A person must then fill in the form. */
@Component
public final class FurtherFields {

    private final ObjectProvider<ProcessEngine> engine;
    private final DeployedStart deployed;
    private final Originals runbooks;

    FurtherFields(ObjectProvider<ProcessEngine> engine, DeployedStart deployed, Originals runbooks) {
        this.engine = engine;
        this.deployed = deployed;
        this.runbooks = runbooks;
    }

    /** Takes the id of a runbook. Returns false if that runbook is not deployed. */
    public boolean areAskedBy(String runbook) {
        var configuration = (ProcessEngineConfigurationImpl) engine.getObject().getProcessEngineConfiguration();
        return configuration
                .getCommandExecutorTxRequired()
                .execute(context -> context.runWithoutAuthorization(() -> {
                    ProcessDefinition latest =
                            context.getProcessDefinitionManager().findLatestDefinitionByKeyAndTenantId(runbook, null);
                    return latest != null
                            && deployed.of(latest).fields().stream().anyMatch(field -> !isKnown(runbook, field));
                }));
    }

    private boolean isKnown(String runbook, String field) {
        return runbooks.startOf(runbook).filter(start -> start.takes(field)).isPresent();
    }
}
