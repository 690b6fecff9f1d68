package io.quiesce.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.camunda.bpm.engine.AuthorizationService;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.authorization.Authorization;
import org.camunda.bpm.engine.authorization.Permissions;
import org.camunda.bpm.engine.authorization.Resources;
import org.camunda.bpm.engine.identity.User;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Makes logins, and sends requests in their names to the test's own application. */
interface PageRequests {

    HttpClient CLIENT = HttpClient.newHttpClient();

    int port();

    <T> T bean(Class<T> type);

    default RuntimeService runtime() {
        return bean(RuntimeService.class);
    }

    default IdentityService identities() {
        return bean(IdentityService.class);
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
        return send(request(person, path).GET());
    }

    default HttpResponse<String> post(String person, String path, String body) {
        return send(
                request(person, path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
    }

    default HttpRequest.Builder request(String person, String path) {
        String login = Base64.getEncoder().encodeToString((person + ":secret").getBytes(StandardCharsets.UTF_8));
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .header("Authorization", "Basic " + login);
    }

    default HttpResponse<byte[]> bytes(String person, String path) {
        return send(request(person, path).GET(), BodyHandlers.ofByteArray());
    }

    default HttpResponse<String> send(HttpRequest.Builder request) {
        return send(request, BodyHandlers.ofString());
    }

    default <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body) {
        try {
            return CLIENT.send(request.build(), body);
        } catch (IOException e) {
            throw new AssertionError(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    default List<String> notes(String run) {
        return jdbc().sql("select text from note where root_id = ? order by no")
                .param(run)
                .query(String.class)
                .list();
    }

    default void execute(String sql, Object... parameters) {
        jdbc().sql(sql).params(parameters).update();
    }
}
