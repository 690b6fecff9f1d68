package io.quiesce.story.programs;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.scenario.Desk;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.support.FreePort;
import io.quiesce.support.Runs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Scripted hosts that each serve HTTP while they are up, behind a real HAProxy. The hooks really run. */
final class WebServers extends ScriptedCluster {

    static final int RUNTIME_API = FreePort.find();

    private static final int REQUESTS_AT_EACH_CHANGE = 20;

    private final int front = FreePort.find();
    private final Map<String, Integer> ports = Map.of("web-1", FreePort.find(), "web-2", FreePort.find());
    private final Map<String, HttpServer> servers = new HashMap<>();
    private final List<Integer> statuses = new ArrayList<>();
    private Optional<Process> haproxy = Optional.empty();

    WebServers(Clock clock) {
        super("web", clock, "web-1", "web-2");
    }

    /** Without health checks and retries, so that nothing but the hooks keeps a request from a host that is down. */
    void install(Path folder) throws IOException {
        Shell shell = new Shell(folder, Map.of(), "usr/sbin/haproxy", "usr/bin/socat");
        on("(?s).*socat.*", (node, line) -> shell.run(line, ""));
        Files.writeString(folder.resolve("haproxy.cfg"), """
                global
                  stats socket ipv4@127.0.0.1:%d level admin
                listen web
                  mode http
                  bind 127.0.0.1:%d
                  retries 0
                  timeout client 10s
                  timeout connect 10s
                  timeout server 10s
                  server web-1 127.0.0.1:%d
                  server web-2 127.0.0.1:%d
                """.formatted(
                        RUNTIME_API, front, ports.get("web-1"), ports.get("web-2")));
        nodes().forEach(this::booted);
        haproxy = Optional.of(shell.daemon("haproxy -db -f haproxy.cfg"));
        await().atMost(Runs.PATIENCE).ignoreExceptions().until(() -> request().ok());
    }

    /** Requests go out after each command, and so in every state that the hosts pass through. */
    @Override
    public synchronized CommandResult run(Target target, Command command) {
        CommandResult result = super.run(target, command);
        sendRequests();
        return result;
    }

    synchronized void sendRequests() {
        for (int i = 0; i < REQUESTS_AT_EACH_CHANGE; i++) {
            statuses.add(request().status());
        }
    }

    Desk.Answer request() {
        return new Desk(front, "").get("/");
    }

    synchronized List<Integer> statuses() {
        return List.copyOf(statuses);
    }

    @Override
    public void booted(String node) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", ports.get(node)), 0);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(204, -1);
                exchange.close();
            });
            server.start();
            servers.put(node, server);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void catchUp() {
        off().stream().map(servers::remove).filter(Objects::nonNull).forEach(server -> server.stop(0));
    }

    synchronized void uninstall() {
        haproxy.ifPresent(process -> process.destroyForcibly().onExit().join());
        servers.values().forEach(server -> server.stop(0));
    }
}
