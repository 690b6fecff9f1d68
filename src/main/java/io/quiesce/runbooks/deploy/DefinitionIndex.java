package io.quiesce.runbooks.deploy;

import io.quiesce.core.database.EngineViews;
import org.camunda.bpm.engine.ProcessEngine;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Without this index, H2 compares every definition with every other to start a runbook, and each upgrade adds hundreds.
 * A migration cannot create it, because the engine creates its tables later.
 */
@Component
record DefinitionIndex(ProcessEngine engine, JdbcClient jdbc) implements InitializingBean {

    @Override
    public void afterPropertiesSet() {
        if ("h2".equals(engine.getProcessEngineConfiguration().getDatabaseType())) {
            jdbc.sql(EngineViews.INDEX_OF_DEFINITIONS).update();
        }
    }
}
