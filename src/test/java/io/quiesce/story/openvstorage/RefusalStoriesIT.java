package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Tests refusals while a run waits for approval: their messages, and that no other run is created. */
@Tag(Part.STORIES)
class RefusalStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String RUNBOOK = "open-vstorage-shutdown";

    @LocalServerPort
    private int port;

    private Run run;

    RefusalStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    @BeforeEach
    void aRunWaitsForItsApproval() {
        StoryRun waiting = start(RUNBOOK);
        waiting.asks("Task_ApprovePlan");
        run = new Run(port, waiting.id(), hosts.name());
    }

    private Map<String, Object> values() {
        return Map.of("cluster", hosts.name(), "reason", "power work");
    }

    private Desk.Answer startAs(String person, Map<String, Object> values) {
        return new Desk(port, person).start(RUNBOOK, values);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    node | ''     | 'node' is missing
                    node | ovs-m9 | no node 'ovs-m9'
                    vms  | kill   | expected stop or refuse
                    """)
    void aStopOfAServerWithAWrongVariableIsRefused(String variable, String value, String sentence) {
        Desk.Answer answer =
                tryToStart("open-vstorage-stop-server", Run.with(Map.of("node", "ovs-e1"), variable, value));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains(sentence);
    }

    @AfterEach
    void onlyTheRunIsThereAndItWaits() {
        assertThat(new Desk(port, "admin")
                        .get("/engine-rest/process-instance?rootProcessInstances=true")
                        .body())
                .hasSize(1);
        assertThat(run.tasks()).containsExactly("Task_ApprovePlan");
        assertThat(jdbc.sql("select count(*) from lease").query(Long.class).single())
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    cluster         | ''            | 'cluster' is missing
                    cluster         | no-such       | no cluster 'no-such'
                    reason          | ' '           | 'reason' is missing
                    drainLimit      | soon          | (drainLimit) is 'soon', expected a time such as 30 minutes
                    drainLimit      | PT0S          | expected 1 second to 7 days
                    drainLimit      | P400D         | expected 1 second to 7 days
                    powerOffBackend | maybe         | expected true or false
                    nodes           | all           | does not know the variable 'nodes'
                    """)
    void aStartWithAWrongVariableIsRefusedWithASentence(String variable, String value, String sentence) {
        Desk.Answer answer = startAs("operator", Run.with(values(), variable, value));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains(sentence);
    }

    @Test
    void aStartWithoutAnyVariableIsRefused() {
        assertThat(startAs("operator", Map.of()).message()).contains("'cluster' is missing");
    }

    @Test
    void aSecondRunOnTheClusterIsRefusedAndToldWhoHoldsItSinceWhen() {
        Desk.Answer answer = startAs("operator", values());

        assertThat(answer.ok()).isFalse();
        // "20" is the beginning of the year
        assertThat(answer.message())
                .contains(hosts.name(), "Open vStorage: shut down environment", run.id(), "operator", "started on 20");
    }

    @Test
    void aPhaseCannotBeStartedAlone() {
        Desk.Answer answer = new Desk(port, "operator")
                .post(
                        "/engine-rest/process-definition/key/power-off-nodes/start",
                        Desk.variables(Map.of("group", "masters", "position", "0")));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains("power-off-nodes", "phase");
    }

    @ParameterizedTest
    @CsvSource({
        "'', needs a decision: one of approve, reject",
        "yes, 'The decision ''yes'' is unknown'",
        "reject, needs a comment"
    })
    void anInvalidDecisionLeavesTheTaskOpen(String decision, String sentence) {
        Desk.Answer answer = run.answer("operator", "Task_ApprovePlan", Map.of("decision", decision, "comment", " "));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains(sentence);
    }

    @Test
    void peopleWithoutTheRightCanNeitherStartNorDecide() {
        assertThat(startAs("auditor", values()).status()).isEqualTo(403);
        assertThat(startAs("editor", values()).status()).isEqualTo(403);
        assertThat(startAs("nobody", values()).status()).isEqualTo(401);
        assertThat(run.answer("auditor", "Task_ApprovePlan", Map.of("decision", "approve"))
                        .ok())
                .isFalse();
    }
}
