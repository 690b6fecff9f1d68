package io.quiesce.work;

import io.quiesce.Runs;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Gives a test an engine whose steps do what the test tells them. */
abstract class EngineWithToldSteps {

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps steps;

    @Autowired
    RuntimeService runtime;

    @Autowired
    JdbcClient jdbc;

    @AfterEach
    void letGo() {
        steps.letAllGo();
    }

    String start(String name, Step onlyStep) {
        steps.tell(name, onlyStep);
        return runs.start(Diagrams.oneStep(), name);
    }
}
