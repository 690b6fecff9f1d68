package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.api.Routes;
import io.quiesce.core.basics.Json;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The limits on what all callers may do together, and the events of sessions and tokens. */
class AdmissionIT extends WithDecideRunbook {

    private static final String UPLOAD = REST + "/deployment/create";
    private static final String MULTIPART = "multipart/form-data; boundary=frontier";
    private static final String LARGE = "{\"name\":\"%s\"}".formatted("x".repeat(100_000));

    private final List<Socket> stalled = new ArrayList<>();

    @AfterEach
    void theClientsGoAway() throws IOException {
        for (Socket socket : stalled) {
            socket.close();
        }
    }

    /** Announces a body of 1 MB, and sends none of it. */
    private Socket announce(String login, String path, String type) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        stalled.add(socket);
        socket.setSoTimeout(30_000);
        String basic = Base64.getEncoder().encodeToString((login + ":lab").getBytes(StandardCharsets.UTF_8));
        String head =
                "POST %s HTTP/1.1\r\nHost: x\r\nAuthorization: Basic %s\r\nContent-Type: %s\r\nContent-Length: 1000000\r\n\r\n"
                        .formatted(path, basic, type);
        socket.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void anUploadWithoutTheRightIsRefusedUnread() throws IOException {
        Socket ups = announce("powersupply", UPLOAD, MULTIPART);

        assertThat(new String(ups.getInputStream().readNBytes(12), StandardCharsets.UTF_8))
                .isEqualTo("HTTP/1.1 403");
    }

    @Test
    void oneUploadRunsAtATime() throws IOException {
        announce("editor", UPLOAD, MULTIPART);

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertStatus(503, as("admin").upload(UPLOAD, "empty.bpmn", "")));
    }

    @Test
    void oneLoginCannotKeepOthersOrAnAnswerOut() throws IOException {
        String run = startedRun();
        for (int request = 0; request < 2; request++) {
            announce("operator", REST + "/task/count", "application/json");
        }

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertStatus(429, as("operator").post(REST + "/task/count", LARGE)));
        assertStatus(200, as("approver").post(REST + "/task/count", LARGE));
        assertStatus(400, as("operator").post("/runs/%s/questions/%s".formatted(run, openTask()), LARGE.substring(1)));
    }

    @Test
    void theOldestSessionOfALoginEndsAtTheLimit() {
        newcomer("busy", "lab", "operator");
        Browser first = loggedIn("busy", "lab");
        Browser other = loggedIn("approver", "lab");

        Stream.generate(() -> Browser.anonymous(port))
                .limit(101)
                .forEach(browser -> browser.form("/login", Map.of("user", "busy", "password", "lab")));

        assertStatus(401, first.get(Routes.RUNS));
        assertStatus(200, other.get(Routes.RUNS));
    }

    @Test
    void camundasOwnLogoutIsRecorded() {
        newcomer("lotte", "lab", "operator");
        Browser browser = Browser.anonymous(port);
        browser.logIn("tasklist", "lotte");
        browser.get("/camunda/app/tasklist/default/");

        assertStatus(200, browser.post("/camunda/api/admin/auth/user/default/logout", "", browser.tokenHeader()));

        assertThat(AuditInMemory.entries(jdbc, AuditKind.LOGOUT))
                .extracting(AuditEntry::person)
                .containsOnlyOnce("lotte");
    }

    @Test
    void aTokenIsNamedInItsEventsAndStaysEndedWhenItsOwnerIsAServiceAccountAgain() {
        newcomer("pipeline", "lab", "auditor", "serviceaccount");
        String request = Json.write(Map.of(
                "name",
                "nightly",
                "owner",
                "pipeline",
                "until",
                LocalDate.now().plusDays(7).toString()));
        String secret = Json.readTree(
                        "a token", as("admin").post(Routes.TOKENS, request).body())
                .path("secret")
                .asText();
        Browser token = Browser.bearer(port, secret);
        assertStatus(200, token.get("/audit.json?kind=log"));

        assertStatus(204, as("admin").delete(REST + "/group/serviceaccount/members/pipeline"));
        assertStatus(204, as("admin").put(REST + "/group/serviceaccount/members/pipeline", ""));

        assertStatus(401, token.get(Routes.RUNS));
        assertThat(AuditInMemory.entries(jdbc, AuditKind.LOG_EXPORTED))
                .extracting(event -> event.detail("byTokenName"))
                .contains("nightly");
        assertThat(AuditInMemory.entries(jdbc, AuditKind.TOKEN_REVOKED))
                .extracting(AuditEntry::text)
                .containsOnlyOnce("Revoked the token 'nightly' of pipeline");
    }

    @Test
    void aRefusalQuotesOnlyTheBeginningOfAValue() {
        assertThat(as("operator").post(Routes.TOKENS, LARGE).body())
                .contains("xxx…")
                .hasSizeLessThan(500);
    }

    @Test
    void anUnknownPathThatSomebodyMayNotSeeIsRefused() {
        assertStatus(403, as("powersupply").get("/runs/any/no/such/page"));
    }

    @Test
    void theStartOfTheServerAndItsApprovalRulesAreRecorded() {
        assertThat(AuditInMemory.entries(jdbc, AuditKind.SERVER_STARTED)).isNotEmpty();
        assertThat(AuditInMemory.entries(jdbc, AuditKind.APPROVAL_RULES_CHANGED))
                .extracting(event -> event.detail("rules"))
                .containsExactly("by default: no second person");
    }
}
