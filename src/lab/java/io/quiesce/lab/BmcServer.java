package io.quiesce.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.quiesce.lab.bmc.BmcJournal;
import io.quiesce.lab.bmc.BmcRefusal;
import io.quiesce.lab.bmc.BmcRequest;
import io.quiesce.lab.bmc.BmcResponse;
import io.quiesce.lab.bmc.BmcSessions;
import io.quiesce.lab.bmc.LabBmc;
import io.quiesce.lab.bmc.ManagedHost;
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
final class BmcServer {

    private static final Logger log = LoggerFactory.getLogger(BmcServer.class);

    /** Most BMCs end an idle session after half an hour. Redfish (DSP0268) allows from 30 s to a day. */
    private static final long SESSION_IDLE_MILLIS = 1_800_000;

    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final ManagedHost host;
    private final BmcJournal journal;
    private final Lab lab;
    private final LabPort port;
    private volatile @Nullable HttpsServer server;

    BmcServer(LabNode node, Lab lab, int knownPort) {
        this.host = node;
        this.journal = new BmcJournal(node.directory().resolve("controller.jsonl"));
        this.lab = lab;
        this.port = new LabPort("the BMC of " + node.fullName(), lab.ports(), knownPort, this::open);
    }

    BmcJournal journal() {
        return journal;
    }

    LabPort port() {
        return port;
    }

    private Closeable open(int number) throws IOException {
        HttpsServer https = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), number), 0);
        https.setHttpsConfigurator(new HttpsConfigurator(lab.bmcAccess().tls()));
        Duration idle = Duration.ofMillis(lab.options().scaledMillis(SESSION_IDLE_MILLIS));
        BmcSessions sessions = new BmcSessions(Clock.systemUTC(), idle);
        LabBmc bmc = new LabBmc(host, lab.bmcAccess(), sessions);
        https.createContext("/", exchange -> received(https, bmc, exchange));
        https.setExecutor(lab.scheduler());
        server = https;
        https.start();
        return () -> {
            server = null;
            https.stop(0);
        };
    }

    private void received(HttpsServer https, LabBmc bmc, HttpExchange exchange) throws IOException {
        Instant arrived = Instant.now();
        BmcRequest request = request(exchange);
        long delayMillis = host.faults().delayMillis("bmc-slow", 0);
        lab.scheduler().after(delayMillis, () -> answer(https, bmc, exchange, request, arrived));
    }

    private static BmcRequest request(HttpExchange exchange) throws IOException {
        Map<String, String> headers = new HashMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.get(0)));
        String body = new String(exchange.getRequestBody().readNBytes(MAX_BODY_BYTES), StandardCharsets.UTF_8);
        return new BmcRequest(
                exchange.getRequestMethod(), exchange.getRequestURI().getPath(), headers, body);
    }

    private void answer(HttpsServer https, LabBmc bmc, HttpExchange exchange, BmcRequest request, Instant arrived) {
        try (exchange) {
            if (server != https) {
                // the BMC died, or the cluster was reset, while the request was waiting
                return;
            }
            BmcResponse answer = answer(bmc, request);
            journal.answered(arrived, LabBmc.requestSummary(request), answer.status());
            send(exchange, answer);
        } catch (IOException gone) {
            log.debug("{}: nobody waits for the answer of the BMC", host.name(), gone);
        }
    }

    private BmcResponse answer(LabBmc bmc, BmcRequest request) {
        try {
            return bmc.answer(request);
        } catch (RuntimeException e) {
            log.warn("{}: the BMC failed at {}", host.name(), LabBmc.requestSummary(request), e);
            return BmcRefusal.INTERNAL.answer();
        }
    }

    private static void send(HttpExchange exchange, BmcResponse answer) throws IOException {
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
