package io.quiesce.steps.lifecycle;

import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.ListedObject;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.steps.drain.DrainRow;
import io.quiesce.steps.drain.Drains;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.builder.AbstractFlowNodeBuilder;
import org.camunda.bpm.model.bpmn.builder.ServiceTaskBuilder;
import org.camunda.bpm.model.bpmn.builder.StartEventBuilder;
import org.camunda.bpm.model.bpmn.builder.UserTaskBuilder;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.camunda.spin.plugin.variable.SpinValues;
import org.camunda.spin.plugin.variable.value.JsonValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** What an answer in the engine covers, and which question it is recorded as. */
@InEngine
@Tag(Part.STORIES)
class ConsentIT {

    private static final String SCRIPT = "consent";

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps told;

    @Autowired
    Drains drains;

    @Autowired
    Decisions decisions;

    @Autowired
    Transcript transcript;

    @Autowired
    RuntimeService runtime;

    @Autowired
    TaskService tasks;

    @Autowired
    FormService forms;

    @Autowired
    IdentityService identity;

    @Autowired
    JdbcClient jdbc;

    private String run = "";

    @AfterEach
    void endRun() {
        if (!runs.isOver(run)) {
            runtime.deleteProcessInstance(run, "the test is over");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 5000})
    void bothPeopleSeeALongListWholeAndTheForceCoversIt(int count) {
        startDrain(guests(count));

        assertThat(shown("Task_Wait", "drain").path("rows")).hasSize(count);
        answer("olga", "Task_Wait", "destroy");
        assertThat(shown("Task_Second", "force").path("what")).hasSize(count);
        answer("arno", "Task_Second", "confirm");

        Decision force = decisions.forRun(run).findConfirmed("destroy").orElseThrow();
        assertThat(force.step()).isEqualTo("doAsTold");
        assertThat(force.objects()).hasSize(count).contains("n1/vm" + (count - 1));
    }

    @Test
    void whatAppearsAfterEitherQuestionIsNotCovered() {
        startDrain(guests(2));
        runs.awaitTask(run, "Task_Wait");

        sampleAgain(guests(3).subList(1, 3));
        answer("olga", "Task_Wait", "destroy");
        sampleAgain(guests(4));
        JsonNode request = shown("Task_Second", "force");
        answer("arno", "Task_Second", "confirm");

        assertThat(request.path("what").findValuesAsText("what")).containsExactly("vm1");
        assertThat(request.path("note").asText()).startsWith("Not covered: 1 object ");
        assertThat(decisions.forRun(run).findConfirmed("destroy").orElseThrow().objects())
                .containsExactly("n1/vm1");
    }

    @Test
    void aForceBeforeTheFirstSampleCoversNothing() {
        run = runs.start(forceBehind(start(), "destroy").endEvent().done(), SCRIPT);

        answer("olga", "Task_Wait", "destroy");
        assertThat(shown("Task_Second", "force").path("note").asText()).contains("the list is empty");
        answer("arno", "Task_Second", "confirm");

        assertThat(decisions.forRun(run).findConfirmed("destroy").orElseThrow().objects())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aForcedWaitCountsWhereverARetryOfAnotherBranchFalls(boolean retryInBetween) {
        var wait = forceBehind(start().parallelGateway("Fork"), "proceed").endEvent();
        run = runs.start(failureBehind(wait.moveToNode("Fork")), SCRIPT);

        if (!retryInBetween) {
            answer("olga", "Task_Failed", "retry");
        }
        answer("olga", "Task_Wait", "proceed");
        if (retryInBetween) {
            answer("olga", "Task_Failed", "retry");
        }
        answer("arno", "Task_Second", "confirm");

        assertThat(OutstandingItemRecorder.stepsLeftOut(decisions.findByRun(run)))
                .isOne();
    }

    @Test
    void aSkipKeepsTheBeanAndTheObjectsOfTheFailure() {
        run = runs.start(failureBehind(start()), SCRIPT);

        answer("olga", "Task_Failed", "skip");

        assertThat(decisions.findByRun(run)).singleElement().satisfies(skip -> {
            assertThat(skip.question()).isEqualTo(Question.RESOLVE_FAILURE);
            assertThat(skip.step()).isEqualTo("doAsTold");
            assertThat(skip.objects()).containsExactlyInAnyOrder("n1", "n2");
            assertThat(skip.unclear()).containsExactly("n2");
        });
    }

    @Test
    void aFailureThatSomebodyWroteIntoTheVariableCoversNothing() {
        run = runs.start(failureBehind(start()), SCRIPT);
        runs.awaitTask(run, "Task_Failed");
        runtime.setVariable(run, "failure", json("{'step':'Begin flush','objects':['n3']}"));

        answer("olga", "Task_Failed", "skip");

        assertThat(decisions.forRun(run).skipped()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"custom", ""})
    void anOwnQuestionWithTheChoicesOfABuiltInOneIsRecordedAsItself(String type) {
        run = runs.start(
                ask(start(), "Task_Own", type, "retry,accept", "").endEvent().done(), SCRIPT);

        answer("olga", "Task_Own", "accept");

        assertThat(jdbc.sql("select task from decision where root_id = ?")
                        .param(run)
                        .query(String.class)
                        .single())
                .isEqualTo("Task_Own");
    }

    /** The rules refuse this diagram; here it is deployed past them. */
    @Test
    void aConfirmationThatCallsItselfCustomStillNeedsASecondPerson() {
        var first = ask(start(), "Task_Wait", "long-wait", "wait,destroy", "destroy");
        run = runs.start(
                ask(first, "Task_Second", "custom", "confirm,refuse,later", "")
                        .endEvent()
                        .done(),
                SCRIPT);
        answer("olga", "Task_Wait", "destroy");

        assertThatThrownBy(() -> answer("olga", "Task_Second", "confirm"))
                .hasMessageContaining("someone other than olga");
    }

    private void startDrain(List<DrainRow> rows) {
        told.tell(SCRIPT, context -> drains.recordSample(context, "guests", "guests", rows));
        run = runs.start(forceBehind(step(start()), "destroy").endEvent().done(), SCRIPT);
    }

    private void sampleAgain(List<DrainRow> rows) {
        transcript
                .forRun(run)
                .recordList(
                        runs.workId(run),
                        "guests",
                        rows.stream()
                                .map(row -> ListedObject.of(row.key(), row))
                                .toList());
    }

    private static List<DrainRow> guests(int count) {
        return IntStream.range(0, count)
                .mapToObj(n -> new DrainRow("vm" + n, "n1", "running"))
                .toList();
    }

    private static StartEventBuilder start() {
        return Bpmn.createExecutableProcess("consent")
                .camundaHistoryTimeToLive(1)
                .startEvent();
    }

    private static ServiceTaskBuilder step(AbstractFlowNodeBuilder<?, ?> before) {
        return before.serviceTask("Task_Step").camundaAsyncBefore().camundaDelegateExpression("${doAsTold}");
    }

    private static UserTaskBuilder forceBehind(AbstractFlowNodeBuilder<?, ?> before, String choice) {
        UserTaskBuilder first = ask(before, "Task_Wait", "long-wait", "wait," + choice, choice);
        return ask(first, "Task_Second", "confirm-force", "confirm,refuse", "");
    }

    private BpmnModelInstance failureBehind(AbstractFlowNodeBuilder<?, ?> before) {
        Failure failure = Failure.of(NO_ANSWER, "Any label", "It broke.")
                .onNodes(List.of("n1", "n2"))
                .withUnclear(List.of("n2"));
        told.tell(SCRIPT, context -> Outcome.failed(failure));
        var failed = step(before).boundaryEvent().error(Failure.CODE);
        return ask(failed, "Task_Failed", "resolve-failure", "retry,skip", "")
                .endEvent()
                .done();
    }

    /** @param type empty for a task that declares no question */
    private static UserTaskBuilder ask(
            AbstractFlowNodeBuilder<?, ?> before, String id, String type, String choices, String forceful) {
        UserTaskBuilder task = before.userTask(id)
                .name(id)
                .camundaInputParameter("decision", "")
                .camundaInputParameter("comment", "");
        CamundaProperties properties = task.getElement().getModelInstance().newInstance(CamundaProperties.class);
        Map.of(Question.PROPERTY, type, "choices", choices, "forceful", forceful)
                .forEach((name, value) -> {
                    if (!value.isEmpty()) {
                        CamundaProperty property = properties.getModelInstance().newInstance(CamundaProperty.class);
                        property.setCamundaName(name);
                        property.setCamundaValue(value);
                        properties.getCamundaProperties().add(property);
                    }
                });
        return task.addExtensionElement(properties);
    }

    private JsonNode shown(String task, String variable) {
        JsonValue value =
                forms.getTaskFormVariables(runs.awaitTask(run, task).getId()).getValueTyped(variable);
        return Json.readTree(variable, value.getValue().toString());
    }

    private void answer(String person, String task, String choice) {
        String id = runs.awaitTask(run, task).getId();
        identity.setAuthentication(person, List.of("administrator", "approver"));
        try {
            tasks.complete(id, Map.of("decision", choice));
        } finally {
            identity.clearAuthentication();
        }
    }

    private static Object json(String text) {
        return SpinValues.jsonValue(text.replace('\'', '"')).create();
    }
}
