package io.quiesce.runbooks.deploy;

import io.quiesce.core.database.EngineViews;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.impl.cfg.AbstractProcessEnginePlugin;
import org.camunda.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Without this index, H2 compares every definition with every other to start a runbook, and each upgrade adds hundreds.
 * A migration cannot create it, because the engine creates its tables later.
 */
@Component
final class DefinitionIndex extends AbstractProcessEnginePlugin {

    @Override
    public void postProcessEngineBuild(ProcessEngine engine) {
        var configuration = (ProcessEngineConfigurationImpl) engine.getProcessEngineConfiguration();
        if (configuration.getDatabaseType().equals("h2")) {
            JdbcClient.create(configuration.getDataSource())
                    .sql(EngineViews.INDEX_OF_DEFINITIONS)
                    .update();
        }
    }
}
