package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.Map;
import org.camunda.bpm.engine.task.IdentityLink;
import org.camunda.bpm.engine.task.Task;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An approver, who may answer the task, tries to do anything else with it and its run. */
class ChangeDoorsIT extends WithDecideRunbook {

    private String run;
    private Task task;

    @BeforeEach
    void aRunThatWaits() {
        run = runtime.startProcessInstanceByKey("decide", Map.of("plan", "true"))
                .getId();
        task = tasks.createTaskQuery().singleResult();
    }

    @Test
    void theEngineDescribesItsDoors() {
        assertThat(ChangeDoor.all().map(door -> door.method() + " " + door.path()))
                .contains("POST /task/{id}/claim", "POST /task/{id}/assignee", "POST /task/{id}/delegate")
                .contains("POST /task/{id}/bpmnError", "POST /task/{id}/bpmnEscalation", "POST /task/{id}/resolve")
                .contains("POST /task/{id}/complete", "POST /task/{id}/submit-form", "PUT /task/{id}")
                .contains("PUT /task/{id}/variables/{varName}", "POST /process-instance/{id}/modification")
                .hasSizeGreaterThan(50);
    }

    @ParameterizedTest
    @MethodSource("io.quiesce.access.ChangeDoor#all")
    void noRestRouteChangesMoreThanTheAnswer(ChangeDoor door) {
        tries(door, as("approver"), REST);

        assertUnchanged();
    }

    @ParameterizedTest
    @MethodSource("io.quiesce.access.ChangeDoor#all")
    void noWebappRouteChangesMoreThanTheAnswer(ChangeDoor door) {
        Browser browser = Browser.anonymous(port);
        browser.logIn("tasklist", "approver");
        browser.get("/camunda/app/tasklist/default/"); // the session is new, and so is its token

        tries(door, browser, "/camunda/api/engine/engine/default");

        assertUnchanged();
    }

    private void tries(ChangeDoor door, Browser person, String root) {
        boolean atTask = door.path().startsWith("/task");
        String path = root
                + door.path()
                        .replace("{id}", atTask ? task.getId() : run)
                        .replace("{varName}", "plan")
                        .replaceAll("\\{\\w+}", "forged");
        HttpResponse<String> answer = switch (door.method()) {
            case "POST" -> person.post(path, door.body(), person.tokenHeader());
            case "PUT" -> person.put(path, door.body(), person.tokenHeader());
            default -> person.delete(path, person.tokenHeader());
        };
        assertThat(answer.statusCode()).as(answer.body()).isNotEqualTo(401);
    }

    private void assertUnchanged() {
        Task now = tasks.createTaskQuery().singleResult();
        assertThat(now).isNotNull();
        assertThat(now.getTaskDefinitionKey()).isEqualTo("Task_Decide");
        assertThat(now.getAssignee()).isNull();
        assertThat(now.getOwner()).isNull();
        assertThat(now.getName()).isEqualTo("Decide");
        assertThat(now.getDelegationState()).isNull();
        assertThat(tasks.getIdentityLinksForTask(now.getId()))
                .extracting(IdentityLink::getGroupId)
                .containsExactlyInAnyOrder("operator", "approver");
        assertThat(tasks.getVariables(now.getId())).containsExactly(Map.entry("plan", "true"));
    }
}
