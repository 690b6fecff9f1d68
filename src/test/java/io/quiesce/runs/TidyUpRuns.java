package io.quiesce.runs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.command.Command;
import io.quiesce.command.ScriptedCommandRunner;
import io.quiesce.command.Target;
import io.quiesce.json.Json;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.Transcript;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.engine.authorization.Authorization;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.User;
import org.camunda.bpm.engine.task.Task;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Drives runs of the runbook "Tidy up" and asks for their pages. The runs of earlier tests stay in the database. */
interface TidyUpRuns {

    /** Markup, a terminal's colour code and an expression: a host may print them, and a person may type them. */
    String HOSTILE = "<script>alert('x')</script>\u001b[31m \"&\" ${7*7}";

    Duration PATIENCE = Duration.ofSeconds(20);
    Target NODE = new Target("ovs-lab", "ovs-m1");
    HttpClient CLIENT = HttpClient.newHttpClient();

    int port();

    <T> T bean(Class<T> type);

    default RuntimeService runtime() {
        return bean(RuntimeService.class);
    }

    default IdentityService identities() {
        return bean(IdentityService.class);
    }

    default Transcript transcript() {
        return bean(Transcript.class);
    }

    default JdbcClient jdbc() {
        return bean(JdbcClient.class);
    }

    default void person(String id, String group) {
        if (identities().createUserQuery().userId(id).count() > 0) {
            return;
        }
        User user = identities().newUser(id);
        user.setPassword("secret");
        identities().saveUser(user);
        if (identities().createGroupQuery().groupId(group).count() == 0) {
            identities().saveGroup(identities().newGroup(group));
        }
        identities().createMembership(id, group);
    }

    default void grant(String person, Resources resource, Permissions permission) {
        Authorization right = bean(AuthorizationService.class).createNewAuthorization(Authorization.AUTH_TYPE_GRANT);
        right.setUserId(person);
        right.setResource(resource);
        right.setResourceId(Authorization.ANY);
        right.addPermission(permission);
        bean(AuthorizationService.class).saveAuthorization(right);
    }

    /** The runs on a page of the list, in their order. */
    default List<String> searchHits(String query) {
        awaitWords();
        HttpResponse<String> page = get("aude", "/runs?" + query);
        assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
        return Pattern.compile("href=\"/runs/([0-9a-f-]{36})\"")
                .matcher(page.body())
                .results()
                .map(link -> link.group(1))
                .toList();
    }

    /** Commands become searchable a moment after they have run. */
    private void awaitWords() {
        await().atMost(PATIENCE)
                .until(() -> jdbc().sql("select count(*) from unread_command")
                                .query(Long.class)
                                .single()
                        == 0);
    }

    default String start(String reason) {
        return start(reason, "ovs-lab");
    }

    default String start(String reason, String businessKey) {
        identities().setAuthentication("olga", List.of("operator"));
        try {
            return runtime()
                    .startProcessInstanceByKey("tidy-up", businessKey, Map.of("cluster", "ovs-lab", "reason", reason))
                    .getId();
        } finally {
            identities().clearAuthentication();
        }
    }

    /** Completes all tasks, and returns the run. */
    default String finish(String run) {
        List.of("Task_Ask", "Task_Broom", "Task_After").forEach(task -> complete(run, task));
        return run;
    }

    default void breakStep(String run, String message) {
        runtime().createIncident("stepOutcome", task(run, "Task_Ask").getExecutionId(), "", message);
    }

    default void lease(String run) {
        bean(Leases.class).take(new Lease("ovs-lab", run, "tidy-up", "olga", "because", Map.of(), Instant.EPOCH));
    }

    default void complete(String run, String activity) {
        bean(TaskService.class).complete(task(run, activity).getId());
    }

    default Task task(String run, String activity) {
        return bean(TaskService.class).createTaskQuery().taskDefinitionKey(activity).list().stream()
                .filter(task -> run.equals(rootOf(task)))
                .findFirst()
                .orElseThrow(() -> new AssertionError("the run has no open task " + activity));
    }

    private String rootOf(Task task) {
        return runtime()
                .createProcessInstanceQuery()
                .processInstanceId(task.getProcessInstanceId())
                .singleResult()
                .getRootProcessInstanceId();
    }

    default void recordOutput(String run, String line, String output) {
        recordCommands(run, new ScriptedCommandRunner().when(line).prints(output), line);
    }

    default void recordCommands(String run, ScriptedCommandRunner nodes, String... lines) {
        var recorded = transcript().recorded(nodes, new Origin(run, "work-1", "Task_Ask", "olga"), () -> true);
        for (String line : lines) {
            recorded.run(NODE, Command.read(line, line, Duration.ofSeconds(5)));
        }
    }

    default JsonNode live(String person, String run) {
        return json(person, "/runs/" + run + "/live");
    }

    default JsonNode json(String person, String path) {
        HttpResponse<String> answer = get(person, path);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return parsed(answer);
    }

    default JsonNode parsed(HttpResponse<String> answer) {
        return parsed(answer.body());
    }

    default JsonNode parsed(String text) {
        return Json.readTree(text, text);
    }

    default HttpResponse<String> get(String person, String path) {
        return answer(request(person, path).GET());
    }

    default HttpResponse<String> abort(String person, String run, String body) {
        return post(person, "/runs/" + run + "/abort", body);
    }

    default HttpResponse<String> post(String person, String path, String body) {
        return answer(
                request(person, path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
    }

    default HttpRequest.Builder request(String person, String path) {
        String login = Base64.getEncoder().encodeToString((person + ":secret").getBytes(StandardCharsets.UTF_8));
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .header("Authorization", "Basic " + login);
    }

    default HttpResponse<byte[]> bytes(String person, String path) {
        return answer(request(person, path).GET(), BodyHandlers.ofByteArray());
    }

    default HttpResponse<String> answer(HttpRequest.Builder request) {
        return answer(request, BodyHandlers.ofString());
    }

    default <T> HttpResponse<T> answer(HttpRequest.Builder request, BodyHandler<T> body) {
        try {
            return CLIENT.send(request.build(), body);
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    default List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }

    default void recordInput(String run, String input) {
        transcript()
                .recorded(
                        new ScriptedCommandRunner().when("python2.7 -").prints(""),
                        new Origin(run, "work-1", "Task_Ask", "olga"),
                        () -> true)
                .run(
                        NODE,
                        Command.read("python", "python2.7 -", Duration.ofSeconds(5))
                                .withInput(input));
    }
}
