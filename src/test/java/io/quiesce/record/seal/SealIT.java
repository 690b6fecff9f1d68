package io.quiesce.record.seal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.quiesce.record.seal.SealState.Verdict;
import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.InEngine;
import io.quiesce.support.OutputCapture;
import io.quiesce.support.Part;
import io.quiesce.web.TidyUpRuns;
import io.quiesce.web.WithPages;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.camunda.bpm.engine.RepositoryService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The seal in the whole application: in the background, over HTTP, in the log and in notifications. */
@InEngine
@DirtiesContext
@ExtendWith(OutputCapture.class)
@Tag(Part.PROGRAMS)
class SealIT extends WithPages implements TidyUpRuns {

    private static final List<String> NOTICES = new CopyOnWriteArrayList<>();

    private static HttpServer webhook;

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry settings) throws IOException {
        webhook = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        webhook.createContext("/", call -> {
            NOTICES.add(new String(call.getRequestBody().readAllBytes(), UTF_8));
            call.sendResponseHeaders(204, -1);
            call.close();
        });
        webhook.start();
        Map.of(
                        "spring.datasource.url", "jdbc:h2:mem:seal;DB_CLOSE_DELAY=-1",
                        "server.address", "127.0.0.1",
                        "quiesce.seal.every", "1s",
                        // a day could end during the test
                        "quiesce.seal.notify-every", "36500d",
                        "quiesce.notices.groups.auditor.webhook",
                                "http://127.0.0.1:" + webhook.getAddress().getPort())
                .forEach((name, value) -> settings.add(name, () -> value));
    }

    @AfterAll
    static void stop() {
        webhook.stop(0);
    }

    @BeforeEach
    void prepare() {
        person("aude", "auditor");
        person("olga", "operator");
        bean(RepositoryService.class)
                .createDeployment()
                .name("tidy-up")
                .addClasspathResource("runs/tidy-up.bpmn20.xml")
                .addClasspathResource("runs/sweep.bpmn20.xml")
                .enableDuplicateFiltering(true)
                .deploy();
    }

    @Test
    void anAuditorVerifiesAnExportByTheHashOfTheOneNotification(@TempDir Path desk, CapturedOutput log)
            throws Exception {
        String active = start("still on");
        String run = start("power work");
        recordOutput(run, "df", HOSTILE);
        finish(run);
        await().atMost(PATIENCE)
                .until(() -> !TestRows.texts(jdbc(), "select run_id from sealed_run where run_id = ?", run)
                        .isEmpty());
        await().atMost(PATIENCE).until(() -> !noticesWith("Its hash is").isEmpty());
        String hash = noticesWith("Its hash is").get(0).replaceFirst("(?s).*Its hash is (\\w+).*", "$1");
        Path signers = Files.writeString(
                desk.resolve("signers"), get("aude", "/audit/allowed_signers").body());

        byte[] zip = bytes("aude", "/audit/export.zip").body();

        Map<String, String> files = Auditor.unpack(zip);
        assertThat(files).doesNotContainKey("records/" + active + ".json");
        assertThat(files.get("records/" + run + ".json")).contains("power work", "alert('x')");
        assertThat(files.values()).anyMatch(text -> text.contains("log-exported"));
        Auditor auditor = new Auditor(desk);
        Auditor.Verdict ofScript = auditor.script(auditor.folder(files), signers.toString(), hash);
        Auditor.Verdict ofCommand = auditor.command(
                Files.write(desk.resolve("audit.zip"), zip), "--signers", signers.toString(), "--head", hash);
        assertThat(ofScript.firstLine()).startsWith("INTACT").isEqualTo(ofCommand.firstLine());
        String head = ofScript.firstLine().replaceFirst(".* ", "");
        await().atMost(PATIENCE).until(() -> log.getAll().contains("has the hash " + head));
        assertThat(head).isNotEqualTo(hash);
        assertThat(noticesWith("Its hash is")).hasSize(1);
    }

    @Test
    void aChangeInTheDatabaseIsNamedAndReportedOnce() {
        await().atMost(PATIENCE).until(() -> state().verdict() == Verdict.INTACT);
        long reports = reports();
        long event = TestRows.number(jdbc(), "select min(event_no) from sealed_event");

        execute("update audit_event set forced = not forced where no = ?", event);
        verifyAgain();
        verifyAgain();

        assertThat(state().verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(state().faults()).singleElement().asString().contains("Event " + event + " ");
        await().atMost(PATIENCE).until(() -> !noticesWith("Event " + event).isEmpty());
        assertThat(reports()).isEqualTo(reports + 1);

        execute("update audit_event set forced = not forced where no = ?", event);
        verifyAgain();

        assertThat(state().verdict()).isEqualTo(Verdict.INTACT);
        assertThat(state().trouble()).isEmpty();
    }

    @Test
    void noRunWaitsForASealAndANewEnginesKeyIsUnknownUntilItIsCopied(@TempDir Path keys) throws IOException {
        await().atMost(PATIENCE).until(() -> state().verdict() == Verdict.INTACT);
        SealingEngine west = new SealingEngine(bean(DataSource.class), keys, "west", Clock.systemUTC());
        west.ended.put("run-of-west", "{}");
        west.beforeCommit = () -> assertThat(CompletableFuture.runAsync(() -> {
                    String run = start("while both engines hang");
                    recordOutput(run, "df", "full");
                    finish(run);
                }))
                .succeedsWithin(PATIENCE);

        // this engine cannot seal, and the other hangs in the transaction of its seal
        synchronized (bean(Sealer.class)) {
            west.seal();
        }
        verifyAgain();

        await().atMost(PATIENCE).until(() -> state().verdict() == Verdict.UNKNOWN_KEY);
        assertThat(get("aude", "/audit").body()).contains("engine west", ".pub").doesNotContain("is broken");
        await().atMost(PATIENCE).until(() -> !noticesWith("unknown key").isEmpty());
        assertThat(noticesWith("unknown key")).noneMatch(notification -> notification.contains("is broken"));

        west.copyKeyTo(bean(SealFolder.class));

        await().atMost(PATIENCE)
                .until(() ->
                        state().verdict() == Verdict.INTACT && state().trouble().isEmpty());
    }

    @Test
    void anOperatorGetsNothing() {
        assertThat(List.of(
                        get("olga", "/audit/export.zip"),
                        get("olga", "/audit/allowed_signers"),
                        post("olga", "/audit/verify", "")))
                .allSatisfy(answer -> assertThat(answer.statusCode()).isEqualTo(403));
    }

    @Test
    void oneExportRunsAtATime() throws IOException {
        boolean written = bean(Seals.class).export(() -> {
            assertThat(get("aude", "/audit/export.zip").statusCode()).isEqualTo(409);
            return OutputStream.nullOutputStream();
        });

        assertThat(written).isTrue();
        assertThat(bytes("aude", "/audit/export.zip").statusCode()).isEqualTo(200);
    }

    private long reports() {
        return TestRows.number(jdbc(), "select count(*) from matter where subject like 'seal-broken%'");
    }

    private void verifyAgain() {
        // one that is running may have missed the test's change
        await().atMost(PATIENCE).until(() -> !state().verifying());
        assertThat(post("aude", "/audit/verify", "").statusCode()).isEqualTo(303);
        await().atMost(PATIENCE).until(() -> !state().verifying());
    }

    private SealState state() {
        return bean(Seals.class).state();
    }

    private static List<String> noticesWith(String text) {
        return NOTICES.stream()
                .filter(notification -> notification.contains(text))
                .toList();
    }
}
