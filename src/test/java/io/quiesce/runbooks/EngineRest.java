package io.quiesce.runbooks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.User;

/** Sends HTTP requests to the application of a test, as an editor or an administrator. */
public final class EngineRest {

    private final int port;
    private final IdentityService identities;

    public EngineRest(int port, IdentityService identities) {
        this.port = port;
        this.identities = identities;
    }

    /** Deploys as the Modeler's button does, with duplicates filtered. */
    public HttpResponse<String> deploy(String name, Map<String, String> files) throws IOException {
        return new Modeler(port, person("edith", "editor"), "secret").deploy(name, files);
    }

    /** Drops the folders from the names of the files. */
    public static Map<String, String> byFileName(Map<String, String> files) {
        Map<String, String> named = new TreeMap<>();
        files.forEach((name, text) -> named.put(name.substring(name.indexOf('/') + 1), text));
        return named;
    }

    public JsonNode get(String path) throws IOException {
        return new ObjectMapper().readTree(text(path));
    }

    public String text(String path) throws IOException {
        return answered(request("/engine-rest/" + path, "edith", "editor").GET())
                .body();
    }

    public HttpResponse<String> delete(String path) throws IOException {
        return answered(request("/engine-rest/" + path, "adam", "administrator").DELETE());
    }

    /** Posts as the administrator and returns the response body. */
    public JsonNode post(String path, String body) throws IOException {
        return new ObjectMapper()
                .readTree(answered(request(path, "adam", "administrator")
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(body)))
                        .body());
    }

    /** The front page, as an administrator sees it. */
    public String front() throws IOException {
        return page("/");
    }

    String page(String path) throws IOException {
        return answered(request(path, "adam", "administrator").GET()).body();
    }

    public String frontForAnEditor() throws IOException {
        return answered(request("/", "edith", "editor").GET()).body();
    }

    private HttpRequest.Builder request(String path, String person, String group) {
        String login = person(person, group) + ":secret";
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    private static HttpResponse<String> answered(HttpRequest.Builder request) throws IOException {
        try {
            return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    private String person(String id, String group) {
        if (identities.createUserQuery().userId(id).count() == 0) {
            User user = identities.newUser(id);
            user.setPassword("secret");
            identities.saveUser(user);
            identities.createMembership(id, group);
        }
        return id;
    }
}
