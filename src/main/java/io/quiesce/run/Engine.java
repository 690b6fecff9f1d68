package io.quiesce.run;

import org.camunda.bpm.engine.HistoryService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Camunda's services, for the beans that the engine itself needs. Its plug-ins use much of Quiesce, and those beans in
 * turn call the engine, so they look it up at each use. Any other bean injects a service directly. Thread-safe.
 */
@Component
public final class Engine {

    private final ObjectProvider<ProcessEngine> engine;

    public Engine(ObjectProvider<ProcessEngine> engine) {
        this.engine = engine;
    }

    public ProcessEngine get() {
        return engine.getObject();
    }

    public RuntimeService runtime() {
        return get().getRuntimeService();
    }

    public RepositoryService repository() {
        return get().getRepositoryService();
    }

    public IdentityService identity() {
        return get().getIdentityService();
    }

    public HistoryService history() {
        return get().getHistoryService();
    }
}
