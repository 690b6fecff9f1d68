package io.quiesce.automation.notifications;

import static io.quiesce.record.transcript.TestRows.notes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.execution.WorkSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.transaction.support.TransactionTemplate;

/** Sends queued notifications to servers on loopback that refuse, defer or stand in between. */
class DeliveryAttemptsTest {

    private static final Instant NOW = SampleNotifications.THREE.plusSeconds(60);
    private static final String GROUP = "quiesce.notices.groups.operator.";

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final NotificationRows rows = new NotificationRows(jdbc);
    private final Map<String, String> settings = new HashMap<>(Map.of("quiesce.notices.from", "quiesce@example.org"));
    private final JavaMailSenderImpl smtp = new JavaMailSenderImpl();
    private final List<String> received = new CopyOnWriteArrayList<>();

    private HttpServer server;
    private String authority;
    private volatile int status = 200;
    private volatile String retryAfter = "";
    private volatile String body = "";

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @BeforeEach
    void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        authority = "127.0.0.1:" + server.getAddress().getPort();
        settings.put(GROUP + "webhook", "http://" + authority + "/hook");
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "60 | 60",
                "Sun, 01 Mar 2026 03:03:00 GMT | 120",
                "1 | 10",
                "soon | 10",
                "Sun, 01 Mar 2026 02:00:00 GMT | 10",
                "99999999999999999999999 | 3600"
            })
    void waitsAsLongAsTheServerAsksButNoShorterThanUsual(String header, long seconds) {
        status = 429;
        retryAfter = header;

        queueAndDeliver(NotificationChannel.WEBHOOK);

        assertThat(rows.findDue(NOW.plusSeconds(seconds - 1))).isEmpty();
        assertThat(rows.findDue(NOW.plusSeconds(seconds))).hasSize(1);
    }

    @Test
    void keepsTheStartOfTheReasonForARefusal() {
        status = 404;
        body = "channel_is_archived\r\n\0" + "x".repeat(100_000);

        queueAndDeliver(NotificationChannel.WEBHOOK);

        assertThat(notes(jdbc, "r1"))
                .singleElement()
                .asString()
                .contains("answered 404: channel_is_archived xxx")
                .hasSizeLessThan(400);
    }

    @Test
    void sendsTheLoginOfTheAddressAndKeepsEverySecretOutOfTheRecord() {
        settings.put(GROUP + "webhook", "http://alice:p%40ss+word@" + authority + "/services/T0PS3CRET?sig=S1GN4TURE");
        status = 403;
        body = "Cannot POST /services/T0PS3CRET for YWxpY2U6cEBzcyt3b3Jk (p@ss+word): S1GN4TURE has expired";

        queueAndDeliver(NotificationChannel.WEBHOOK);

        assertThat(received).containsExactly("/services/T0PS3CRET?sig=S1GN4TURE Basic YWxpY2U6cEBzcyt3b3Jk");
        assertThat(notes(jdbc, "r1"))
                .singleElement()
                .asString()
                .endsWith("Cannot POST **** for **** (****): **** has expired.");
    }

    @Test
    void callsAWebhookThroughTheProxy() {
        settings.put("quiesce.notices.proxy", "http://" + authority);
        settings.put("quiesce.notices.no-proxy", "example.org");
        settings.put(GROUP + "webhook", "http://a:b@127.0.0.1:1/hook");

        queueAndDeliver(NotificationChannel.WEBHOOK);

        assertThat(received).containsExactly("http://127.0.0.1:1/hook Basic YTpi");
    }

    @Test
    void callsAnExcludedHostDirectly() {
        settings.put("quiesce.notices.proxy", "http://" + authority);
        settings.put("quiesce.notices.no-proxy", ".example.org, 127.0.0.1");

        queueAndDeliver(NotificationChannel.WEBHOOK);

        assertThat(received).containsExactly("/hook null");
    }

    @Test
    void sendsAMailAgainOnlyToTheAddressThatWasDeferred() throws IOException {
        settings.put(GROUP + "mail", "olga@example.org,grey@example.org,gone@example.org");
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            DaemonThreads.named("smtp").newThread(() -> greylist(port)).start();
            smtp.setHost("127.0.0.1");
            smtp.setPort(port.getLocalPort());
            smtp.getJavaMailProperties().put("mail.smtp.localhost", "localhost");

            queueAndDeliver(NotificationChannel.MAIL);
            tries().deliver(rows.findDue(NOW.plusSeconds(10)));
        }

        assertThat(received)
                .containsExactly(
                        "<olga@example.org>", "<grey@example.org>", "<gone@example.org>", "<grey@example.org>");
        assertThat(rows.findDue(NOW.plus(Duration.ofDays(1)))).isEmpty();
        assertThat(notes(jdbc, "r1"))
                .containsExactly(
                        "Notified operator by mail (olga@example.org; the mail server refused gone@example.org): No power.",
                        "Could not notify operator by mail: No power. Attempt 1 failed: the mail server deferred grey@example.org.",
                        "Notified operator by mail (grey@example.org): No power.");
    }

    private void queueAndDeliver(NotificationChannel channel) {
        NotificationThread notificationThread = new NotificationThreadRows(jdbc)
                .recordOnce(NotificationKind.ALARM, "t1", "r1", NOW)
                .orElseThrow();
        rows.insert(
                notificationThread,
                NotificationRoute.of(channel, List.of("operator")),
                SampleNotifications.of(NotificationKind.ALARM, NotificationStage.FIRST, "No power"));
        tries().deliver(rows.findDue(NOW));
    }

    private DeliveryAttempts tries() {
        Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
        NotificationSettings bound = ReceiversTest.settings(settings);
        Mails mails = new Mails(
                new StaticListableBeanFactory(Map.of("smtp", smtp)).getBeanProvider(JavaMailSender.class), bound);
        var transactions = new DataSourceTransactionManager(database);
        return new DeliveryAttempts(
                rows,
                new NotificationSender(ReceiversTest.receivers(settings), mails, bound, clock),
                TranscriptsInMemory.transcript(jdbc, transactions, clock),
                bound,
                new Binder().bindOrCreate("quiesce.work", WorkSettings.class),
                new TransactionTemplate(transactions),
                clock);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            received.add(exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Retry-After", retryAfter);
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    /** Serves SMTP until the port is closed. Defers {@code grey} once, and does not know {@code gone}. */
    private void greylist(ServerSocket port) {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                PrintStream out = new PrintStream(client.getOutputStream(), true, UTF_8);
                out.print("220 ready\r\n");
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    if (line.equals("DATA")) {
                        out.print("354 go on\r\n");
                        in.lines().filter("."::equals).findFirst().orElseThrow();
                    }
                    out.print(
                            line.startsWith("RCPT TO:") ? replyTo(line.substring("RCPT TO:".length())) : "250 ok\r\n");
                }
            } catch (IOException closed) {
                return;
            }
        }
    }

    private String replyTo(String address) {
        boolean isDeferred = address.contains("grey") && !received.contains(address);
        received.add(address);
        if (address.contains("gone")) {
            return "550 unknown\r\n";
        }
        return isDeferred ? "450 try later\r\n" : "250 ok\r\n";
    }
}
