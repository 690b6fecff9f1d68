package io.quiesce.automation.notifications;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quiesce.core.basics.DaemonThreads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/** A server that takes JSON at any path and remembers it. Below {@code /silent} it never answers. */
public final class WebhookReceiver {

    private final Map<String, List<JsonNode>> bodies = new ConcurrentHashMap<>();
    private final HttpServer server;

    public WebhookReceiver() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(Executors.newCachedThreadPool(DaemonThreads.named("webhook-receiver")));
        server.createContext("/", this::take);
        server.start();
    }

    public String address(String path) {
        return "http://127.0.0.1:%d%s".formatted(server.getAddress().getPort(), path);
    }

    public List<JsonNode> at(String path) {
        return bodies.computeIfAbsent(path, key -> new CopyOnWriteArrayList<>());
    }

    private void take(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        at(path).add(new ObjectMapper().readTree(exchange.getRequestBody()));
        if (!path.startsWith("/silent")) {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        }
    }
}
