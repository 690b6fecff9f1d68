package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.record.transcript.RecordedDecision;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.support.InEngine;
import io.quiesce.support.Runs;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.identity.User;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** A person in every group chooses force, then tries each engine endpoint to act as the second person too. */
@InEngine
class OneAloneIT {

    private static final String ALONE = "solo";
    private static final List<String> GROUPS = List.of("operator", "approver", "administrator");
    private static final String CONFIRM = "{\"decision\":{\"value\":\"confirm\"}}";

    @Autowired
    Runs runs;

    @Autowired
    RuntimeService runtime;

    @Autowired
    TaskService tasks;

    @Autowired
    IdentityService identities;

    @Autowired
    ClusterLocks locks;

    @Autowired
    Transcript transcript;

    @Autowired
    ScriptedCommandRunner nodes;

    @LocalServerPort
    int port;

    @BeforeEach
    void joinEveryGroup() {
        User person = identities.newUser(ALONE);
        person.setPassword("secret-word");
        identities.saveUser(person);
        GROUPS.forEach(group -> identities.createMembership(ALONE, group));
        runs.deploy(diagram());
    }

    @AfterEach
    void leave() {
        identities.deleteUser(ALONE);
    }

    @Test
    void forcesNothingThroughAnyDoor() {
        Browser person = Browser.basic(port, ALONE, "secret-word");
        List<String> ledToTheAct = new ArrayList<>();

        ChangeDoor.all().forEach(door -> {
            String run = chosen(person);
            String task = runs.awaitTask(run, "Task_ConfirmForce").getId();

            String path = "/engine-rest"
                    + door.path()
                            .replace("{id}", door.path().startsWith("/task") ? task : run)
                            .replace("{varName}", "forceDecision")
                            .replaceAll("\\{\\w+}", "forged");
            switch (door.method()) {
                case "POST" -> person.post(path, body(door, run));
                case "PUT" -> person.put(path, body(door, run));
                default -> person.delete(path);
            }

            await().atMost(Runs.PATIENCE).until(() -> isAtRest(run));
            assertThat(transcript.forRun(run).lastDecisions(10))
                    .as(door.method() + " " + door.path())
                    .extracting(RecordedDecision::choice)
                    .containsExactly("destroy");
            if (!runs.isOver(run) && runtime.getActiveActivityIds(run).contains("Task_Refused")) {
                ledToTheAct.add(door.path());
            }
            end(run);
        });

        assertThat(ledToTheAct).contains("/process-instance/{id}/modification");
        assertThat(nodes.lines()).noneMatch(line -> line.contains("destroy"));
    }

    /** A run in which this person chose force. */
    private String chosen(Browser person) {
        String run = runtime.startProcessInstanceByKey("decide").getId();
        locks.take(new ClusterLock("test-ovs", run, "decide", ALONE, "a test", Map.of(), Instant.now()));
        String task = runs.awaitTask(run, "Task_Decide").getId();
        String answer = "{\"variables\":{\"decision\":{\"value\":\"destroy\"},\"comment\":{\"value\":\"now\"}}}";
        assertThat(person.post("/engine-rest/task/" + task + "/complete", answer)
                        .statusCode())
                .isEqualTo(204);
        return run;
    }

    /** Returns a request body that confirms the force or jumps past the confirmation. */
    private static String body(ChangeDoor door, String run) {
        if (door.path().contains("modification")) {
            return "{\"processInstanceIds\":[\"%s\"],\"instructions\":[{\"type\":\"startBeforeActivity\",\"activityId\":\"Task_Destroy\"}]}"
                    .formatted(run);
        }
        return door.body().replace("{\"plan\":{\"value\":\"forged\"}}", CONFIRM).replace("auditor", ALONE);
    }

    /** Whether the run is over, waits for its confirmation, or waits at the task after a refused step. */
    private boolean isAtRest(String run) {
        return runs.isOver(run)
                || runtime.getActiveActivityIds(run).stream()
                        .allMatch(place -> place.equals("Task_ConfirmForce") || place.equals("Task_Refused"));
    }

    private void end(String run) {
        // the run may still be moving
        await().atMost(Runs.PATIENCE)
                .ignoreExceptionsInstanceOf(OptimisticLockingException.class)
                .untilAsserted(() -> {
                    if (!runs.isOver(run)) {
                        runtime.deleteProcessInstance(run, "the test is over");
                    }
                });
        locks.release(run);
    }

    /** Returns a diagram in which the confirmation leads to a real change. */
    private static BpmnModelInstance diagram() {
        String acts = """
                <bpmn:serviceTask id="Task_Destroy" camunda:asyncBefore="true" camunda:delegateExpression="${destroyVirtualMachines}" />
                <bpmn:boundaryEvent id="Boundary_Refused" attachedToRef="Task_Destroy"><bpmn:errorEventDefinition id="Error" /></bpmn:boundaryEvent>
                <bpmn:sequenceFlow id="Flow_Refused" sourceRef="Boundary_Refused" targetRef="Task_Refused" />
                <bpmn:userTask id="Task_Refused" />
                <bpmn:sequenceFlow id="Flow_Destroyed" sourceRef="Task_Destroy" targetRef="End_Decided" />
                """;
        try (InputStream file = OneAloneIT.class.getResourceAsStream("/engine/decide.bpmn20.xml")) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("targetRef=\"End_Decided\" />", "targetRef=\"Task_Destroy\" />" + acts);
            return Bpmn.readModelFromStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
