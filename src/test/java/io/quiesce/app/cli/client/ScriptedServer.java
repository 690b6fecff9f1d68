package io.quiesce.app.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quiesce.core.api.Refusal;
import io.quiesce.core.api.Routes;
import io.quiesce.core.basics.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** An API on loopback that gives each route's scripted answers in turn, and then repeats the last. */
final class ScriptedServer implements AutoCloseable {

    static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    /** The connection is closed without an answer. */
    static final Reply CUT = new Reply(0, "");

    record Reply(int status, String body) {
        static Reply refusal(int status, String message) {
            return new Reply(status, Json.write(new Refusal("Refused", message)));
        }
    }

    record Request(String method, String path, String query, String authorization, JsonNode body) {}

    final List<Request> requests = new CopyOnWriteArrayList<>();

    private final HttpServer server;
    private final Map<String, Deque<Object>> answers = new ConcurrentHashMap<>();

    /** @param server bound, and not yet started */
    ScriptedServer(HttpServer server) {
        this.server = server;
        server.createContext("/", this::answer);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /**
     * @param route such as {@code GET /runs}
     * @param replies a {@link Reply}, or the body of a 200
     */
    void on(String route, Object... replies) {
        answers.put(route.replace(" ", " " + Routes.ROOT), new ArrayDeque<>(List.of(replies)));
    }

    List<JsonNode> posted(String path) {
        return requests.stream()
                .filter(request ->
                        request.method().equals("POST") && request.path().equals(Routes.ROOT + path))
                .map(Request::body)
                .toList();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Request request = new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().getRawPath(),
                    String.valueOf(exchange.getRequestURI().getRawQuery()),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    Json.readTree("a body", new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            requests.add(request);
            Deque<Object> left = answers.get(request.method() + " " + request.path());
            Object next =
                    left == null ? Reply.refusal(404, "No such thing.") : left.size() > 1 ? left.poll() : left.peek();
            Reply reply = next instanceof Reply given ? given : new Reply(200, Json.write(next));
            if (reply != CUT) {
                byte[] body = reply.body().getBytes(UTF_8);
                exchange.getResponseHeaders().add("Location", "/login");
                // without it, each answer would wait for a delayed acknowledgement
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
