package io.quiesce.run.lock;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.StartRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.run.lock.RoleTable.Access;
import io.quiesce.run.lock.RoleTable.Route;
import io.quiesce.scenario.Desk;
import io.quiesce.story.StoryRun;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Sends each request of the manual's table as each role, from inside and from outside the cluster's groups. Most bodies
 * are faulty on purpose: a request that passes the check of rights then changes nothing.
 */
class RoleTableIT extends ReservedClusterStory {

    private static final List<String> KEYS = List.of("start", "answer", "abort");
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private StoryRun run;
    private JsonNode question;

    @Test
    void eachRoleMayDoWhatTheManualSays() throws Exception {
        List<String> wrong = new ArrayList<>();
        for (Route route : RoleTable.routes()) {
            for (Map.Entry<String, Access> cell : route.roles().entrySet()) {
                String role = cell.getKey();
                for (List<String> groups : groupsToTry(route, role)) {
                    boolean isOwn = !Collections.disjoint(groups, route.keys());
                    boolean allowed = cell.getValue() == Access.ALL || (cell.getValue() == Access.OWN && isOwn);
                    int status = send(route, login(role, groups));
                    if (allowed == isRefusal(route, status)
                            || Set.of(405, 406, 415, 500).contains(status)) {
                        wrong.add("%s as %s in %s: %d".formatted(route.name(), role, groups, status));
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    /** For an own cluster each group that should be enough, and for a foreign one all the others together. */
    private static List<List<String>> groupsToTry(Route route, String role) {
        if (role.equals(RoleTable.NO_LOGIN)) {
            return List.of(List.of());
        }
        if (route.keys().isEmpty()) {
            return List.of(List.of(), KEYS);
        }
        List<String> others =
                KEYS.stream().filter(key -> !route.keys().contains(key)).toList();
        return Stream.concat(route.keys().stream().map(List::of), Stream.of(others))
                .toList();
    }

    private String login(String role, List<String> groups) {
        return role.equals(RoleTable.NO_LOGIN)
                ? ""
                : member(Stream.concat(Stream.of(role.equals(RoleTable.NO_ROLE) ? "guest" : role), groups.stream())
                        .toArray(String[]::new));
    }

    /** The engine hides what somebody may not read, and the second person of an approval in advance is refused with 409. */
    private static boolean isRefusal(Route route, int status) {
        return status == 401
                || status == 403
                || (status == 404 && route.path().startsWith("/engine-rest/"))
                || (status == 409 && route.path().equals("/in-advance/{no}/approve"));
    }

    private int send(Route route, String login) throws IOException, InterruptedException {
        keepARunAtItsApproval();
        String body = route.method().equals("POST") ? Json.write(body(route, login)) : "";
        HttpRequest.Builder request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + path(route) + query(route)))
                .header("Content-Type", "application/json")
                .header("X-Requested-With", "quiesce")
                .method(route.method(), BodyPublishers.ofString(body));
        if (!login.isEmpty()) {
            byte[] basic = (login + ":lab").getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(basic));
        }
        HttpResponse<InputStream> response = HTTP.send(request.build(), BodyHandlers.ofInputStream());
        try (InputStream content = response.body()) {
            // a stream of events has no end
            if (!route.path().endsWith("/events")) {
                content.readAllBytes();
            }
        }
        // or the report of a power failure would approve the plan
        jdbc.sql("delete from approval_in_advance").update();
        return response.statusCode();
    }

    /** An administrator's message and deletion do end the run. */
    private void keepARunAtItsApproval() {
        if (run != null && !run.questions().isEmpty()) {
            return;
        }
        if (run != null) {
            run.until("the end of the clean-up", () -> !run.isLocked());
        }
        run = started(SHUTDOWN);
        run.asks(PLAN);
        question = desk("auditor")
                .get(Routes.RUNS + "/" + run.id() + "/questions")
                .body()
                .path(0);
    }

    private String path(Route route) {
        return Pattern.compile("\\{(\\w+)}").matcher(route.path()).replaceAll(variable -> switch (variable.group(1)) {
            case "run", "instance" -> run.id();
            case "task" -> question.path("task").asText();
            case "cluster" -> "hosts";
            case "runbook" -> SHUTDOWN;
            case "page" -> "install";
            case "stream" -> "out";
            case "no" -> String.valueOf(askInAdvance());
            default -> "1";
        });
    }

    private static String query(Route route) {
        return switch (route.path()) {
            case "/login" -> "?user=operator&password=lab";
            case "/runs/remedy" -> "?cluster=hosts&runbook=hosts-restart";
            case "/start/{runbook}", "/clusters/check", "/holds", "/holds/lift", "/in-advance", "/power-failure" ->
                "?cluster=hosts";
            default -> "";
        };
    }

    private Object body(Route route, String login) {
        return switch (route.path()) {
            case "/api/v1/runs" -> new StartRequest(SHUTDOWN, "hosts", Map.of("reason", "work"), null);
            case "/api/v1/runs/{run}/questions/{task}" ->
                new AnswerRequest("maybe", null, question.path("planHash").asText(), null);
            case "/engine-rest/process-definition/key/{runbook}/start" ->
                Desk.variables(Map.of("cluster", "hosts", "reason", "work"));
            case "/engine-rest/task/{task}/assignee" -> Map.of("userId", login);
            case "/engine-rest/message" -> Map.of("messageName", "Abort", "processInstanceId", run.id());
            default -> Map.of();
        };
    }
}
