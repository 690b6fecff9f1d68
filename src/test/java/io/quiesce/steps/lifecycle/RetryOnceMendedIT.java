package io.quiesce.steps.lifecycle;

import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The question about a failure of a step for which {@code n1} was silent. */
@InEngine
@Tag(Part.STORIES)
class RetryOnceMendedIT {

    private static final String SCRIPT = "fails again and again";
    private static final String QUESTION = "Task_ResolveFailure";
    private static final Failure FAILURE = Failure.of(NO_ANSWER, "Ask nodes", "n1: no route.")
            .onNodes(List.of("n1"))
            .withSkipMeaning("It is left out.");

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps told;

    @Autowired
    ScriptedCommandRunner nodes;

    @Autowired
    ClusterLocks locks;

    @Autowired
    RuntimeService runtime;

    @Autowired
    TaskService tasks;

    @Autowired
    JdbcClient jdbc;

    private String run = "";

    @AfterEach
    void giveBack() {
        nodes.when("n1", "true").prints("");
        // the engine may be at the run's next step just now
        await().atMost(Runs.PATIENCE)
                .ignoreExceptionsInstanceOf(OptimisticLockingException.class)
                .until(() -> {
                    if (!runs.isOver(run)) {
                        runtime.deleteProcessInstance(run, "the test is over");
                    }
                    return true;
                });
        locks.release(run);
    }

    @Test
    void isAnsweredThreeTimesOnceTheNodeAnswersAndThenLeftToPeople() {
        nodes.when("n1", "true").isNotStarted(Reason.UNREACHABLE);
        start(FAILURE.withSilent(List.of("n1")), "retry,skip");
        await().atMost(Runs.PATIENCE).until(() -> looks() > 1);
        assertThat(answers()).isEmpty();

        nodes.when("n1", "true").prints("");

        await().atMost(Runs.PATIENCE).until(() -> watches("CLOSED") == 4);
        assertThat(answers()).hasSize(3).containsOnly("Quiesce: retry: n1 answers again.");
        runs.awaitTask(run, QUESTION);
    }

    @Test
    void isLeftToWhoeverHasClaimedIt() {
        start(FAILURE.withSilent(List.of("n1")), "retry,skip");
        String task = runs.awaitTask(run, QUESTION).getId();
        tasks.claim(task, "olga");
        int before = rounds();

        await().atMost(Runs.PATIENCE).until(() -> rounds() > before + 2);
        assertThat(answers()).isEmpty();

        tasks.setAssignee(task, null);
        await().atMost(Runs.PATIENCE).until(() -> !answers().isEmpty());
    }

    @Test
    void deletingTheRunCancelsTheWatch() {
        start(FAILURE.withSilent(List.of("n1")), "retry,skip");
        runs.awaitTask(run, QUESTION);

        runtime.deleteProcessInstance(run, "called off");

        assertThat(watches("CANCELLED")).isEqualTo(1);
        assertThat(watches("QUEUED") + watches("RUNNING")).isZero();
    }

    @Test
    void isLeftToPeopleWhereTheyCannotRetry() {
        start(FAILURE.withSilent(List.of("n1")), "skip,abandon");

        await().atMost(Runs.PATIENCE).until(() -> watches("CLOSED") == 1);
        runs.awaitTask(run, QUESTION);
        assertThat(answers()).isEmpty();
    }

    @Test
    void aFailureWithoutSilentNodesStartsNoWatch() {
        start(FAILURE, "retry,skip");

        runs.awaitTask(run, QUESTION);
        assertThat(jdbc.sql("select count(*) from work where root_id = ? and bean = 'retryOnceMended'")
                        .param(run)
                        .query(Long.class)
                        .single())
                .isZero();
    }

    private long looks() {
        return jdbc.sql("select count(*) from command where root_id = ? and step = ? and line = 'true'")
                .params(run, QUESTION)
                .query(Long.class)
                .single();
    }

    private int rounds() {
        return jdbc.sql("select round from work where root_id = ? and bean = 'retryOnceMended'")
                .param(run)
                .query(Integer.class)
                .single();
    }

    private long watches(String state) {
        return jdbc.sql("select count(*) from work where root_id = ? and bean = 'retryOnceMended' and state = ?")
                .params(run, state)
                .query(Long.class)
                .single();
    }

    private List<String> answers() {
        return jdbc.sql("select person || ': ' || choice || ': ' || comment_text from decision where root_id = ?")
                .param(run)
                .query(String.class)
                .list();
    }

    private void start(Failure failure, String choices) {
        told.tell(SCRIPT, context -> Outcome.failed(failure));
        told.tellDelegate(SCRIPT, execution -> {
            String runId = execution.getProcessInstanceId();
            locks.take(new ClusterLock("test-ovs", runId, "fails", "anna", "a test", Map.of(), Instant.now()));
        });
        BpmnModelInstance diagram = Bpmn.createExecutableProcess("failsAgainAndAgain")
                .startEvent()
                .serviceTask("Task_Hold")
                .camundaDelegateExpression("${delegateAsTold}")
                .serviceTask("Task_Step")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${doAsTold}")
                .endEvent()
                .moveToActivity("Task_Step")
                .boundaryEvent("Failed")
                .error(Failure.CODE)
                .userTask(QUESTION)
                .camundaCandidateGroups("operator")
                .connectTo("Task_Step")
                .done();
        CamundaProperty property = diagram.newInstance(CamundaProperty.class);
        property.setCamundaName("choices");
        property.setCamundaValue(choices);
        CamundaProperties properties = diagram.newInstance(CamundaProperties.class);
        properties.getCamundaProperties().add(property);
        UserTask question = diagram.getModelElementById(QUESTION);
        question.builder().addExtensionElement(properties);
        run = runs.start(diagram, SCRIPT);
    }
}
