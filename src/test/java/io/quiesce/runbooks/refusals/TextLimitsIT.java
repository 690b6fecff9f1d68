package io.quiesce.runbooks.refusals;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.EngineRest;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.io.IOException;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Text sent over REST may be longer than the engine's columns allow. */
@InEngine
@Tag(Part.STORIES)
class TextLimitsIT {

    @Autowired
    Runs runs;

    @Autowired
    RuntimeService runtime;

    @Autowired
    IdentityService identity;

    @LocalServerPort
    int port;

    private EngineRest rest;

    @BeforeEach
    void login() {
        rest = new EngineRest(port, identity);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "user/create | {'profile': {'id': 'long', 'firstName': '%s'}, 'credentials': {'password': 'l0ng enough'}}"
                        + " | firstName | 255",
                "group/create | {'id': 'long', 'name': '%s', 'type': 'x'} | name | 255",
                "filter/create | {'resourceType': 'Task', 'name': '%s', 'query': {}} | name | 255",
                "task/create | {'id': 'long', 'description': '%s'} | description | 4000"
            })
    void refusesALongTextWithItsNameItsLengthAndTheLimit(String path, String body, String field, int longest)
            throws IOException {
        String request = body.replace('\'', '"').formatted("x".repeat(5_000));

        assertThat(rest.post("/engine-rest/" + path, request).path("message").asText())
                .isEqualTo("The text '%s' has 5000 characters, expected %d at the most.".formatted(field, longest));
    }

    @Test
    void keepsWhatJustFits() throws IOException {
        String request = "{\"id\": \"fits\", \"name\": \"%s\", \"type\": \"x\"}";

        rest.post("/engine-rest/group/create", request.formatted("ü".repeat(255)));

        assertThat(identity.createGroupQuery().groupId("fits").singleResult().getName())
                .hasSize(255);
        identity.deleteGroup("fits");
    }

    @Test
    void changesNothingIfOneOfSeveralVariablesIsTooLong() throws IOException {
        String run = runs.start(
                Bpmn.createExecutableProcess("tooLong")
                        .startEvent()
                        .userTask("Task_Wait")
                        .endEvent()
                        .done(),
                "too long");
        runs.awaitTask(run, "Task_Wait");
        String request = "{\"modifications\": {\"a\": {\"value\": \"short\"}, \"remark\": {\"value\": \"%s\"}}}";

        String refusal = rest.post(
                        "/engine-rest/process-instance/" + run + "/variables", request.formatted("x".repeat(4_001)))
                .path("message")
                .asText();

        assertThat(refusal).isEqualTo("The text 'remark' has 4001 characters, expected 4000 at the most.");
        assertThat(runtime.getVariables(run)).doesNotContainKeys("a", "remark");
        runtime.deleteProcessInstance(run, "the test is over");
    }
}
