package io.quiesce.access.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.Browser;
import io.quiesce.access.WithDecideRunbook;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BodyLimitIT extends WithDecideRunbook {

    private static final String JSON = "application/json";
    private static final String START = "/process-definition/key/decide/start";

    /** A list of small objects costs a multiple of its size once it is parsed. */
    private static String listOf(int objects) {
        return "{\"variables\":{\"reason\":{\"value\":[" + "{\"ok\":true},".repeat(objects) + "{}]}}}";
    }

    private static BodyPublisher withoutLength(String body) {
        return BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {REST + START, PAGES_API + START, "/runs/any/questions/any", "/runs/any/abort", "/login"})
    void aLargeBodyIsRefusedAtEveryDoor(String path) {
        HttpResponse<String> answer = as("operator").post(path, listOf(1_000_000));

        assertStatus(413, answer);
        assertThat(answer.body()).contains("12000039 bytes", "1 MiB");
    }

    @Test
    void aBodyWithoutALengthIsRefusedOnceItPassesTheLimit() {
        String run = startedRun();
        Browser tasklist = operatorInTasklist();
        tasklist.get("/camunda/app/tasklist/default/"); // fetches the token of the new session
        BodyPublisher large = withoutLength(listOf(1_000_000));

        assertStatus(413, as("operator").post(REST + START, JSON, large));
        assertStatus(413, as("operator").post("/runs/" + run + "/questions/" + openTask(), JSON, large));
        assertStatus(413, tasklist.post(PAGES_API + START, JSON, large, tasklist.tokenHeader()));
        assertThat(runtime.createProcessInstanceQuery().count()).isOne();
    }

    @Test
    void aSmallBodyNeedsNoLength() {
        assertStatus(200, as("operator").post(REST + START, JSON, withoutLength("{}")));
    }

    @Test
    void deeplyNestedJsonIsRefused() {
        String nested = "{\"variables\":{\"reason\":{\"value\":" + "[".repeat(100_000) + "]".repeat(100_000) + "}}}";

        assertStatus(400, as("operator").post(REST + START, nested));
    }

    @Test
    void aDeploymentMayBeLargerThanOtherRequests() throws IOException {
        String diagram = Files.readString(Path.of("src/test/resources/access/decide.bpmn20.xml"));
        String create = REST + "/deployment/create";

        assertThat(as("editor")
                        .upload(create, "decide.bpmn", diagram + " ".repeat(1_500_000))
                        .body())
                .as("the deployment rules have read it")
                .contains("[startable-phase]");
        assertStatus(413, as("editor").upload(create, "decide.bpmn", diagram + " ".repeat(34_000_000)));
        assertStatus(413, as("editor").post(create, listOf(100_000)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/runs?text=%ff", "/runs?=x", "/actuator/health/liveness?x=%ff"})
    void aMalformedQueryIsRefusedWithItsReason(String path) {
        HttpResponse<String> answer = as("auditor").get(path);

        assertStatus(400, answer);
        assertThat(answer.body()).contains("malformed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "{\"variables\": 1}"})
    void theEngineRefusesAMalformedBodyInJson(String body) {
        HttpResponse<String> answer = as("operator").post(REST + START, body);

        assertStatus(400, answer);
        assertThat(answer.headers().firstValue("Content-Type")).hasValue(JSON);
    }
}
