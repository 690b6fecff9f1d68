package io.quiesce.runbooks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.camunda.bpm.engine.FormService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.task.Task;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.spin.plugin.variable.value.JsonValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

@InEngine
@Tag(Part.STORIES)
class DecisionIT {

    @Autowired
    Runs runs;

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
    private String task = "";

    @BeforeEach
    void startRun() {
        run = runs.start(diagram(), "decide");
        task = runs.awaitTask(run, "Task_Decide").getId();
    }

    @AfterEach
    void endRun() {
        identity.clearAuthentication();
        if (!runs.isOver(run)) {
            runtime.deleteProcessInstance(run, "the test is over");
        }
    }

    @Test
    void aMissingDecisionIsRefused() {
        refused(
                () -> answer("olga", Map.of()),
                "The task 'Decide long drain' needs a decision: one of wait, destroy, abandon.");
        refused(() -> answer("olga", Map.of("decision", "")), "needs a decision");
    }

    @Test
    void anUnknownDecisionIsRefused() {
        refused(
                () -> answer("olga", Map.of("decision", "explode")),
                "The decision 'explode' is unknown to the task 'Decide long drain'; expected one of wait, destroy, abandon.");
    }

    @Test
    void aDecisionThatNeedsACommentIsRefusedWithoutOne() {
        refused(
                () -> answer("olga", Map.of("decision", "abandon")),
                "The decision 'abandon' at the task 'Decide long drain' needs a comment that says why.");
        refused(() -> answer("olga", Map.of("decision", "abandon", "comment", " \n ")), "needs a comment");
    }

    @Test
    void aDecisionThatSomebodyLeftInTheRunDoesNotCount() {
        runtime.setVariable(run, "decision", "wait");
        runtime.setVariable(run, "comment", "left by an earlier task");

        refused(() -> answer("olga", Map.of()), "needs a decision");
        refused(() -> answer("olga", Map.of("decision", "abandon")), "needs a comment");
    }

    @Test
    void aDecisionIsKeptWithWhatTheTaskShowedAndStaysLocal() {
        runtime.setVariable(run, "planHash", "abc123");

        answer("olga", Map.of("decision", "wait"));

        assertThat(runtime.getVariables(run)).containsEntry("decided", "wait").doesNotContainKey("decision");
        assertThat(decisions())
                .singleElement()
                .satisfies(row -> assertThat(row)
                        .containsEntry("PERSON", "olga")
                        .containsEntry("CHOICE", "wait")
                        .containsEntry("TASK", "Task_Decide")
                        .containsEntry("TASK_ID", task));
        assertThat(decisions().get(0).get("SHOWN").toString()).contains("abc123");
    }

    @Test
    void aForcefulDecisionNeedsAnotherPersonToConfirmIt() {
        answer("olga", Map.of("decision", "destroy", "comment", "nobody can reach the machine"));
        task = runs.awaitTask(run, "Task_ConfirmForce").getId();
        assertThat(runtime.getVariable(run, "force"))
                .asString()
                .contains("\"askedBy\":\"olga\"", "\"choice\":\"destroy\"", "what is not saved is lost");

        // writing variables must not let a person pass for another
        runtime.setVariable(run, "force", "{\"askedBy\":\"somebody else\"}");
        tasks.setVariableLocal(task, "force", "{\"comment\":\"all of them are off already\"}");
        assertThat(List.<JsonValue>of(
                        forms.getTaskFormVariables(task).getValueTyped("force"),
                        tasks.getVariablesTyped(task).getValueTyped("force"),
                        tasks.getVariableTyped(task, "force")))
                .as("what the second person reads")
                .extracting(JsonValue::getValueSerialized)
                .allSatisfy(shown -> assertThat(shown)
                        .contains("olga", "nobody can reach the machine")
                        .doesNotContain("somebody else", "off already"));
        refused(
                () -> answer("olga", Map.of("decision", "confirm")),
                "The task 'Confirm force' needs someone other than olga, who asked for it.");
        refused(
                () -> answer("adam", Map.of("decision", "confirm")),
                "The task 'Confirm force' needs a member of the group 'approver'; adam is in administrator.");
        answer("bert", Map.of("decision", "confirm"), "administrator", "approver");

        assertThat(runs.isOver(run)).isTrue();
        assertThat(decisions()).extracting(row -> row.get("PERSON")).containsExactly("olga", "bert");
        assertThat(decisions().get(1).get("SHOWN").toString())
                .as("what is filed")
                .contains("\"askedBy\":\"olga\"", "nobody can reach the machine")
                .doesNotContain("off already");
    }

    @Test
    void theRequesterOfForceSeesTheConfirmationTaskAndCanWithdraw() {
        answer("olga", Map.of("decision", "destroy", "comment", "nobody can reach the machine"));
        task = runs.awaitTask(run, "Task_ConfirmForce").getId();
        assertThat(tasks.createTaskQuery()
                        .taskCandidateUser("olga")
                        .taskId(task)
                        .count())
                .as("the question that olga caused is in her list")
                .isOne();

        answer("olga", Map.of("decision", "refuse"), "operator");

        assertThat(decisions()).extracting(row -> row.get("CHOICE")).containsExactly("destroy", "refuse");
        assertThat(notes()).contains("olga withdrew the request for force.");
    }

    @Test
    void aConfirmationWithAnotherIdAsksForTheSecondPersonToo() {
        endRun();
        BpmnModelInstance renamed = diagram();
        renamed.getModelElementById("Task_ConfirmForce").setAttributeValue("id", "Task_AskBert");
        run = runs.start(renamed, "decide");
        task = runs.awaitTask(run, "Task_Decide").getId();
        answer("olga", Map.of("decision", "destroy", "comment", "nobody can reach the machine"));
        task = runs.awaitTask(run, "Task_AskBert").getId();

        refused(() -> answer("olga", Map.of("decision", "confirm")), "needs someone other than olga");
        answer("bert", Map.of("decision", "confirm"), "administrator", "approver");

        // the renamed task is recorded under the standard id
        assertThat(decisions()).extracting(row -> row.get("TASK")).containsExactly("Task_Decide", "Task_ConfirmForce");
    }

    @Test
    void aVariableThatTheTaskDoesNotAskForIsRefused() {
        refused(
                () -> answer("olga", Map.of("decision", "destroy", "comment", "x", "drain", "{\"rows\":[]}")),
                "The task 'Decide long drain' does not ask for 'drain'; it asks for comment, decision.");
    }

    private void refused(ThrowingCallable answer, String sentence) {
        int before = decisions().size();

        assertThatThrownBy(answer).hasMessageContaining(sentence);

        Task open = tasks.createTaskQuery().taskId(task).singleResult();
        assertThat(open).as("the task stays").isNotNull();
        assertThat(decisions()).hasSize(before);
    }

    private void answer(String person, Map<String, Object> variables) {
        answer(person, variables, "administrator");
    }

    private void answer(String person, Map<String, Object> variables, String... groups) {
        identity.setAuthentication(person, List.of(groups));
        try {
            tasks.complete(task, variables);
        } finally {
            identity.clearAuthentication();
        }
    }

    private List<String> notes() {
        return jdbc.sql("select text from note where root_id = ?")
                .param(run)
                .query(String.class)
                .list();
    }

    private List<Map<String, Object>> decisions() {
        return jdbc.sql("select * from decision where root_id = ? order by no")
                .param(run)
                .query()
                .listOfRows();
    }

    private static BpmnModelInstance diagram() {
        return Bpmn.readModelFromStream(DecisionIT.class.getResourceAsStream("/engine/decide.bpmn20.xml"));
    }
}
