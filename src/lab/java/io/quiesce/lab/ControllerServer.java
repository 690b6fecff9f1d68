package io.quiesce.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quiesce.lab.bmc.ControlledMachine;
import io.quiesce.lab.bmc.Controller;
import io.quiesce.lab.bmc.ControllerAnswer;
import io.quiesce.lab.bmc.ControllerJournal;
import io.quiesce.lab.bmc.ControllerRefusal;
import io.quiesce.lab.bmc.ControllerRequest;
import io.quiesce.lab.bmc.ControllerSessions;
import io.quiesce.lab.state.LabPort;
import io.quiesce.lab.state.StateFile;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTPS server of one BMC. It keeps answering while the host is off. */
final class ControllerServer {

    private static final Logger log = LoggerFactory.getLogger(ControllerServer.class);

    /** Most BMCs end an idle session after half an hour. Redfish (DSP0268) allows from 30 s to a day. */
    private static final long SESSION_IDLE_MILLIS = 1_800_000;

    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final ControlledMachine machine;
    private final ControllerJournal journal;
    private final Lab lab;
    private final LabPort port;
    private volatile @Nullable HttpsServer server;

    ControllerServer(LabNode node, Lab lab, int knownPort) {
        this.machine = node;
        this.journal = new ControllerJournal(node.directory().resolve("controller.jsonl"));
        this.lab = lab;
        this.port = new LabPort("the BMC of " + node.fullName(), lab.ports(), knownPort, this::open);
    }

    ControllerJournal journal() {
        return journal;
    }

    LabPort port() {
        return port;
    }

    private Closeable open(int number) throws IOException {
        HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), number), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(lab.controllerAccess().tls()));
        Duration idle = Duration.ofMillis(lab.options().scaledMillis(SESSION_IDLE_MILLIS));
        ControllerSessions sessions = new ControllerSessions(Clock.systemUTC(), idle);
        Controller controller = new Controller(machine, lab.controllerAccess(), sessions);
        https.createContext("/", exchange -> received(https, controller, exchange));
        https.setExecutor(lab.scheduler());
        server = https;
        https.start();
        return () -> {
            server = null;
            https.stop(0);
        };
    }

    private void received(HttpsServer https, Controller controller, HttpExchange exchange) throws IOException {
        Instant arrived = Instant.now();
        ControllerRequest request = request(exchange);
        long delayMillis = machine.faults().delayMillis("bmc-slow", 0);
        lab.scheduler().after(delayMillis, () -> answer(https, controller, exchange, request, arrived));
    }

    private static ControllerRequest request(HttpExchange exchange) throws IOException {
        Map<String, String> headers = new HashMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
        String body = new String(exchange.getRequestBody().readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
        return new ControllerRequest(
                exchange.getRequestMethod(), exchange.getRequestURI().getPath(), headers, body);
    }

    private void answer(
            HttpsServer https,
            Controller controller,
            HttpExchange exchange,
            ControllerRequest request,
            Instant arrived) {
        try (exchange) {
            if (server != https) {
                // the BMC died, or the cluster was reset, while the request was waiting
                return;
            }
            ControllerAnswer answer = answer(controller, request);
            journal.answered(arrived, Controller.requestSummary(request), answer.status());
            send(exchange, answer);
        } catch (IOException gone) {
            log.debug("{}: nobody waits for the answer of the BMC", machine.name(), gone);
        }
    }

    private ControllerAnswer answer(Controller controller, ControllerRequest request) {
        try {
            return controller.answer(request);
        } catch (RuntimeException e) {
            log.warn("{}: the BMC failed at {}", machine.name(), Controller.requestSummary(request), e);
            return ControllerRefusal.INTERNAL.answer();
        }
    }

    private static void send(HttpExchange exchange, ControllerAnswer answer) throws IOException {
        exchange.getResponseHeaders().set("OData-Version", "4.0");
        exchange.getResponseHeaders().set("Cache-Control", "no-cache");
        answer.headers().forEach(exchange.getResponseHeaders()::set);
        if (answer.body().isEmpty()) {
            exchange.sendResponseHeaders(answer.status(), -1);
            return;
        }
        byte[] body = StateFile.JSON.writeValueAsBytes(answer.body().get());
        exchange.getResponseHeaders().set("Content-Type", "application/json; charset=utf-8");
        exchange.sendResponseHeaders(answer.status(), body.length);
        exchange.getResponseBody().write(body);
    }
}
