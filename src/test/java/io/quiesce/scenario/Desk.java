package io.quiesce.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import io.quiesce.core.basics.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An HTTP client for the application, logged in as one person or anonymous. */
public final class Desk {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();

    private final String base;
    private final String person;
    private final String password;

    public Desk(int port, String person) {
        this(port, person, "lab");
    }

    /** @param password or a token of this person */
    public Desk(int port, String person, String password) {
        this.password = password;
        this.base = "http://localhost:" + port;
        this.person = person;
    }

    /** An HTTP response. A body that is not JSON becomes a JSON string. */
    public record Answer(int status, JsonNode body) {
        public boolean ok() {
            return status / 100 == 2;
        }

        public String message() {
            return body.path("message").asText(body.toString());
        }
    }

    public Answer get(String path) {
        return send("GET", path, null);
    }

    public Answer post(String path, Object body) {
        return send("POST", path, body);
    }

    public Answer put(String path, Object body) {
        return send("PUT", path, body);
    }

    public Answer delete(String path) {
        return send("DELETE", path, null);
    }

    public Answer start(String runbook, Map<String, Object> values) {
        return post("/engine-rest/process-definition/key/" + runbook + "/start", variables(values));
    }

    /** Downloads a file. Any status other than 200 fails the test. */
    public byte[] file(String path) {
        return download(path, HttpResponse.BodyHandlers.ofByteArray());
    }

    /** Returns as soon as the answer begins. */
    public InputStream stream(String path) {
        return download(path, HttpResponse.BodyHandlers.ofInputStream());
    }

    private <T> T download(String path, HttpResponse.BodyHandler<T> reader) {
        HttpResponse<T> response = exchange("GET", path, null, reader);
        if (response.statusCode() != 200) {
            throw new AssertionError(path + " answered " + response.statusCode());
        }
        return response.body();
    }

    private Answer send(String method, String path, Object body) {
        HttpResponse<String> response = exchange(method, path, body, HttpResponse.BodyHandlers.ofString());
        return new Answer(response.statusCode(), treeOf(response.body()));
    }

    private <T> HttpResponse<T> exchange(String method, String path, Object body, HttpResponse.BodyHandler<T> reader) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                    .timeout(Duration.ofSeconds(90))
                    .header("Content-Type", "application/json")
                    .header("Accept", path.endsWith("/events") ? "text/event-stream" : "application/json")
                    .method(
                            method,
                            body == null
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofString(Json.write(body)));
            if (!person.isEmpty()) {
                String login = person + ":" + password;
                request.header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
            }
            return HTTP.send(request.build(), reader);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static JsonNode treeOf(String body) {
        return body.isBlank() ? NullNode.getInstance() : Json.parse(body).orElseGet(() -> Json.treeOf(body));
    }

    /** Variables as the engine's REST interface wants them. */
    public static Map<String, Object> variables(Map<String, Object> values) {
        Map<String, Object> variables = new TreeMap<>();
        values.forEach((name, value) -> variables.put(
                name,
                value instanceof List ? Map.of("type", "Json", "value", Json.write(value)) : Map.of("value", value)));
        return Map.of("variables", variables);
    }
}
