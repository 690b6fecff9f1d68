package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.browser.SharedRunIT;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests refusals while a run waits for approval: their messages, and that no other run is created. */
@Tag(Part.LAB)
class RefusalIT extends SharedRunIT {

    private Run run;

    @Override
    public void happens() {
        run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
    }

    @AfterEach
    void onlyTheRunIsThereAndItWaits() {
        assertThat(new Desk(port, "admin")
                        .get("/engine-rest/process-instance?rootProcessInstances=true")
                        .body())
                .hasSize(1);
        assertThat(run.tasks()).containsExactly("Task_ApprovePlan");
        assertThat(leases()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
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
        Desk.Answer answer = tryToStart("operator", Run.with(SHUTDOWN, variable, value));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains(sentence);
    }

    @Test
    void aStartWithoutAnyVariableIsRefused() {
        assertThat(tryToStart("operator", Map.of()).message()).contains("'cluster' is missing");
    }

    @Test
    void aSecondRunOnTheClusterIsRefusedAndToldWhoHoldsItSinceWhen() {
        Desk.Answer answer = tryToStart("operator", SHUTDOWN);

        assertThat(answer.ok()).isFalse();
        // "20" is the beginning of the year
        assertThat(answer.message())
                .contains("ovs-lab", "Shut down environment", run.id(), "operator", "started on 20");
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
        assertThat(tryToStart("auditor", SHUTDOWN).status()).isEqualTo(403);
        assertThat(tryToStart("editor", SHUTDOWN).status()).isEqualTo(403);
        assertThat(tryToStart("nobody", SHUTDOWN).status()).isEqualTo(401);
        assertThat(run.answer("auditor", "Task_ApprovePlan", Map.of("decision", "approve"))
                        .ok())
                .isFalse();
    }
}
