package io.quiesce.run.step;

import io.quiesce.run.execution.Diagrams;
import io.quiesce.support.Runs;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Gives a test an engine whose steps do what the test tells them. */
public abstract class EngineWithToldSteps {

    @Autowired
    public Runs runs;

    @Autowired
    public ToldSteps steps;

    @Autowired
    public RuntimeService runtime;

    @Autowired
    public JdbcClient jdbc;

    @AfterEach
    void letGo() {
        steps.letAllGo();
    }

    public String start(String name, Step onlyStep) {
        steps.tell(name, onlyStep);
        return runs.start(Diagrams.oneStep(), name);
    }
}
