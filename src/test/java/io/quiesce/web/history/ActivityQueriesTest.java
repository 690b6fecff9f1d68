package io.quiesce.web.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.web.history.ActivityQueries.Places;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.impl.cfg.StandaloneInMemProcessEngineConfiguration;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class ActivityQueriesTest {

    private static final String DATABASE = "jdbc:h2:mem:whereabouts";

    private final ProcessEngine engine = new StandaloneInMemProcessEngineConfiguration()
            .setProcessEngineName("whereabouts")
            .setJdbcUrl(DATABASE)
            .buildProcessEngine();

    @AfterEach
    void close() {
        engine.close();
    }

    /** Catching the escalation cancels the end event that raised it. */
    @Test
    void anEndThatEscalatesWasReachedAndNotInterrupted() {
        engine.getRepositoryService()
                .createDeployment()
                .addModelInstance(
                        "give-up.bpmn",
                        Bpmn.createExecutableProcess("give-up")
                                .camundaHistoryTimeToLive(1)
                                .startEvent()
                                .subProcess("SubProcess_Try")
                                .embeddedSubProcess()
                                .startEvent()
                                .endEvent("End_GivenUp")
                                .escalation("Abandoned")
                                .subProcessDone()
                                .endEvent()
                                .moveToActivity("SubProcess_Try")
                                .boundaryEvent("Boundary_Abandoned")
                                .escalation("Abandoned")
                                .userTask("Task_Rest")
                                .endEvent()
                                .done())
                .deploy();
        String run =
                engine.getRuntimeService().startProcessInstanceByKey("give-up").getId();

        Places places = activityQueries().visited(run).places().get(run);

        assertThat(places.finished()).contains("End_GivenUp", "Boundary_Abandoned");
        assertThat(places.cancelled()).isEmpty();
        assertThat(places.active()).containsExactly("Task_Rest");
    }

    private static ActivityQueries activityQueries() {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL(DATABASE);
        database.setUser("sa");
        database.setPassword("");
        return new ActivityQueries(JdbcClient.create(database));
    }
}
