package io.quiesce.web.control;

import static io.quiesce.support.Runs.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.run.execution.Diagrams;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Hang;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import io.quiesce.web.WithPages;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The run page shows any fault during a run or after its deletion, and lets a person act on it. */
@InEngine
@Tag(Part.STORIES)
class RunRetryIT extends WithPages {

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps steps;

    @Autowired
    ClusterLocks locks;

    @BeforeEach
    void people() {
        person("oskar", "operator");
        person("anna", "auditor");
        person("adam", "administrator");
    }

    @AfterEach
    void letGo() {
        steps.letAllGo();
        locks.findByCluster("test-ovs").ifPresent(lock -> locks.release(lock.runId()));
    }

    @Test
    void aBrokenStepIsDoneAgainWhenAnOperatorAsksForIt() {
        AtomicBoolean mended = new AtomicBoolean();
        steps.tell("breaks once", context -> {
            if (mended.getAndSet(true)) {
                return Outcome.done();
            }
            throw new IllegalStateException("nobody thought of this");
        });
        String run = runs.start(Diagrams.oneStep(), "breaks once");
        runs.awaitIncident(run);

        assertThat(ask("anna", run, "retry").statusCode()).isEqualTo(403);
        assertThat(ask("oskar", run, "retry").statusCode()).isEqualTo(202);

        runs.awaitOver(run);
        assertThat(notes(run))
                .containsExactly(
                        "anna was refused: Only operators and administrators may retry a stuck step.",
                        "oskar retried the stuck step.");
        HttpResponse<String> again = ask("oskar", run, "retry");
        assertThat(again.statusCode()).isEqualTo(409);
        assertThat(again.body()).contains("No step of this run is stuck; there is nothing to retry.");
        assertThat(ask("oskar", "no-such-run", "retry").statusCode()).isEqualTo(404);
    }

    @Test
    void aJobThatTheEngineHasGivenUpIsTriedAgainByTheSameRequest() {
        AtomicBoolean mended = new AtomicBoolean();
        steps.tellDelegate("job fails", execution -> {
            if (!mended.get()) {
                throw new IllegalStateException("not yet");
            }
        });
        String run = runs.start(
                Bpmn.createExecutableProcess("jobFails")
                        .startEvent()
                        .serviceTask("Task_Told")
                        .camundaAsyncBefore()
                        .camundaDelegateExpression("${delegateAsTold}")
                        .endEvent()
                        .done(),
                "job fails");
        assertThat(runs.awaitIncident(run).getIncidentType()).isEqualTo("failedJob");
        mended.set(true);

        assertThat(ask("oskar", run, "retry").statusCode()).isEqualTo(202);

        runs.awaitOver(run);
    }

    @Test
    void aDeletedRunIsWatchedUntilItsBrokenCleanUpIsDone() {
        String run = held("broken clean-up");
        List<String> told = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> line = CLIENT.sendAsync(
                        request("anna", "/runs/" + run + "/events").build(), BodyHandlers.ofLines())
                .thenAcceptAsync(answer ->
                        answer.body().filter(text -> text.startsWith("data:")).forEach(told::add));

        runtime().deleteProcessInstance(run, "not wanted", true);

        await().atMost(PATIENCE).until(() -> live("anna", run).at("/kept").asText(), "stuck"::equals);
        assertThat(get("anna", "/").body()).contains("Clean-up is stuck");
        await().atMost(PATIENCE).until(() -> told.stream().anyMatch(event -> event.contains("\"kept\":\"stuck\"")));
        assertThat(line).isNotDone();

        fix(run);
        assertThat(ask("oskar", run, "retry").statusCode()).isEqualTo(202);

        await().atMost(PATIENCE).until(() -> locks.findByCluster("test-ovs").isEmpty());
        assertThat(line).succeedsWithin(PATIENCE);
        assertThat(told.get(told.size() - 1)).contains("\"kept\":null");
    }

    @Test
    void anAdministratorGivesBackAClusterAfterWhichNothingCanCleanUp() {
        String run = held("hopeless clean-up");
        runtime().deleteProcessInstance(run, "not wanted", true);
        await().atMost(PATIENCE).until(() -> live("anna", run).at("/kept").asText(), "stuck"::equals);

        assertThat(ask("oskar", run, "give-back").statusCode()).isEqualTo(403);
        assertThat(ask("adam", run, "give-back").statusCode()).isEqualTo(200);

        assertThat(locks.findByCluster("test-ovs")).isEmpty();
        assertThat(live("anna", run).at("/kept").isNull()).isTrue();
        assertThat(ask("oskar", run, "retry").statusCode()).isEqualTo(409);
    }

    @Test
    void deletingARunRecordsThePersonAndTheReason() {
        String run = held("deleted by somebody");
        fix(run);
        grant("adam", Resources.PROCESS_INSTANCE, Permissions.DELETE);
        identities().setAuthentication("adam", List.of("administrator"));
        try {
            runtime().deleteProcessInstance(run, "wrong cluster", true);
        } finally {
            identities().clearAuthentication();
        }

        assertThat(notes(run)).contains("The run was deleted by adam: wrong cluster");
    }

    /**
     * Starts a run that holds its cluster lock and hangs in a step. Its record is corrupt, so its clean-up will fail.
     */
    private String held(String script) {
        Hang hang = steps.hanging(Outcome.done());
        steps.tell(script, hang);
        String run = runs.start(Diagrams.oneStep(), script);
        locks.take(new ClusterLock("test-ovs", run, "oneStep", "olga", "a test", Map.of(), Instant.now()));
        hang.awaitBegun(1);
        execute(
                "insert into memo (root_id, name, cluster, made_at, body) values (?, 'shutdown', 'test-ovs', current_timestamp, 'torn')",
                run);
        return run;
    }

    private void fix(String run) {
        execute("delete from memo where root_id = ?", run);
    }

    private HttpResponse<String> ask(String person, String run, String what) {
        return post(person, "/runs/" + run + "/" + what, "{\"reason\":\"nothing is left there\"}");
    }
}
