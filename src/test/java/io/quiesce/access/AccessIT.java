package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessIT extends WithDecideRunbook {

    @Nested
    class InCamundasPages {

        /** Camunda's web applications insert the message into the page as HTML. */
        @Test
        void aRefusalIsText() {
            startedRun();
            Browser browser = operatorInTasklist();
            browser.get("/camunda/app/tasklist/default/"); // the session is new, and so is its token

            HttpResponse<String> answer = browser.post(
                    PAGES_API + "/task/" + openTask() + "/submit-form",
                    "{\"variables\": {\"<img src=x>\": {\"value\": 1}}}",
                    browser.tokenHeader());

            assertStatus(400, answer);
            assertThat(answer.body()).contains("does not ask for '&lt;img src=x>'");
        }

        @ParameterizedTest
        @CsvSource({
            "tasklist, operator, 200",
            "tasklist, approver, 200",
            "tasklist, auditor, 403",
            "tasklist, editor, 403",
            "tasklist, admin, 200",
            "cockpit, operator, 403",
            "cockpit, approver, 403",
            "cockpit, auditor, 200",
            "cockpit, editor, 200",
            "cockpit, admin, 200",
            "admin, operator, 403",
            "admin, admin, 200"
        })
        void logsIn(String application, String login, int status) {
            Browser browser = Browser.anonymous(port);

            assertStatus(status, browser.logIn(application, login));
        }

        @Test
        void aLoginNeedsItsToken() {
            Browser browser = Browser.anonymous(port);
            browser.get("/camunda/app/tasklist/default/");

            HttpResponse<String> answer = browser.form(
                    "/camunda/api/admin/auth/user/default/login/tasklist",
                    Map.of("username", "operator", "password", "lab"));

            assertStatus(403, answer);
        }

        @Test
        void aChangeWithoutItsTokenLogsNobodyOut() {
            Browser browser = operatorInTasklist();

            assertStatus(403, browser.post(PAGES_API + "/task", "{}"));
            assertStatus(403, browser.post(PAGES_API + "/task", "{}", "X-XSRF-TOKEN", "old"));

            assertStatus(200, browser.get("/runs"));
            browser.get("/camunda/app/tasklist/default/");
            assertStatus(200, browser.post(PAGES_API + "/task", "{}", browser.tokenHeader()));
        }

        @Test
        void aNewPasswordEndsTheOtherSessionsOfThePerson() {
            newcomer("changer", "old-password", "operator");
            Browser here = loggedIn("changer", "old-password");
            Browser there = loggedIn("changer", "old-password");
            here.get("/camunda/app/tasklist/default/");

            HttpResponse<String> changed = here.put(
                    PAGES_API + "/user/changer/credentials",
                    "{\"password\":\"new-password\",\"authenticatedUserPassword\":\"old-password\"}",
                    here.tokenHeader());

            assertStatus(204, changed);
            assertStatus(401, there.get("/runs"));
            assertStatus(404, there.get("/camunda/api/admin/auth/user/default"));
            assertStatus(200, here.get("/runs"));
        }

        @Test
        void aRightThatWasTakenAwayIsGoneWithinSeconds() {
            newcomer("mover", "a-password", "operator");
            Browser browser = loggedIn("mover", "a-password");
            assertThat(browser.get("/camunda/api/admin/auth/user/default").body())
                    .contains("tasklist");

            identities.deleteMembership("mover", "operator");

            await().atMost(Duration.ofSeconds(5))
                    .until(() -> !browser.get("/camunda/api/admin/auth/user/default")
                            .body()
                            .contains("tasklist"));
        }

        /** The event stream of a run page stays open for five minutes. */
        @Test
        void anEventStreamEndsWhenTheRightIsTakenAway() {
            newcomer("watcher", "a-password", "auditor");
            Browser browser = loggedIn("watcher", "a-password");
            String run = startedRun();
            CompletableFuture<HttpResponse<String>> events =
                    CompletableFuture.supplyAsync(() -> browser.get("/runs/" + run + "/events"));
            await().pollDelay(Duration.ofSeconds(3)).until(() -> !events.isDone());

            identities.deleteMembership("watcher", "auditor");

            assertThat(events).succeedsWithin(Duration.ofSeconds(10));
        }

        @Test
        void anApplicationWithoutTheRightIsRefusedOnAPageWithTheBar() {
            Browser browser = loggedIn("operator", "lab");

            HttpResponse<String> cockpit = browser.get("/camunda/app/cockpit/default/");

            assertStatus(403, cockpit);
            assertThat(cockpit.headers().firstValue("Content-Type").orElseThrow())
                    .startsWith("text/html");
            assertThat(cockpit.body())
                    .contains("may use Cockpit", ">operator</button>", "href=\"/camunda/app/tasklist/default/\"");
            assertStatus(200, browser.get("/camunda/app/tasklist/default/"));
        }

        @Test
        void offersNobodyToMakeTheFirstAdministrator() {
            Browser browser = Browser.anonymous(port);
            browser.get("/camunda/app/admin/default/");

            assertStatus(404, browser.get("/camunda/app/admin/default/setup/"));
            assertStatus(
                    404,
                    browser.post(
                            "/camunda/api/admin/setup/default/user/create",
                            "{\"profile\":{\"id\":\"x\"},\"credentials\":{\"password\":\"x\"}}",
                            browser.tokenHeader()));
        }

        @ParameterizedTest
        @ValueSource(strings = {"/camunda/app/tasklist/default/", PAGES_API + "/task", "/camunda/api/no-such"})
        void servesWhatThePageNeedsWithoutBasic(String path) {
            HttpResponse<String> answer = Browser.anonymous(port).get(path);

            assertThat(answer.headers().firstValue("WWW-Authenticate")).isEmpty();
        }
    }

    @Nested
    class OnOurOwnPages {

        @ParameterizedTest
        @CsvSource({
            "operator, 200, 200",
            "approver, 200, 200",
            "auditor, 200, 200",
            "editor, 200, 200",
            "admin, 200, 200"
        })
        void opensTheFrontPageAndTheRuns(String login, int front, int runs) {
            assertStatus(front, as(login).get("/"));
            assertStatus(runs, as(login).get("/runs"));
        }

        @Test
        void aPageLeadsToTheLoginAndBack() {
            HttpResponse<String> answer =
                    Browser.anonymous(port).get("/runs/x?step=1", "Accept", "text/html,application/xhtml+xml");

            assertStatus(302, answer);
            assertThat(answer.headers().firstValue("Location"))
                    .hasValueSatisfying(it -> assertThat(it).endsWith("/login?to=%2Fruns%2Fx%3Fstep%3D1"));
        }

        @Test
        void aProgramIsTold401WithoutChallenge() {
            HttpResponse<String> answer = Browser.anonymous(port).get("/runs/x", "Accept", "application/json");

            assertStatus(401, answer);
            assertThat(answer.headers().firstValue("WWW-Authenticate")).isEmpty();
            assertThat(answer.body()).contains("Unauthorized");
        }

        @Test
        void aProgramLogsInWithBasic() {
            assertStatus(404, as("operator").get("/runs/x"));
            assertStatus(401, Browser.basic(port, "nobody", "lab").get("/runs/x"));
        }

        @Test
        void aTasklistLoginAlsoOpensTheRunPages() {
            Browser browser = operatorInTasklist();

            assertStatus(404, browser.get("/runs/x"));
        }

        @Test
        void theLoginPageAlsoLogsInToTasklist() {
            Browser browser = Browser.anonymous(port);
            browser.get("/camunda/app/tasklist/default/");
            String before = browser.cookie("JSESSIONID");

            HttpResponse<String> answer = browser.form(
                    "/login", Map.of("user", "operator", "password", "lab", "to", "/runs/x"), "Origin", browser.root());

            assertStatus(302, answer);
            assertThat(answer.headers().firstValue("Location"))
                    .hasValueSatisfying(it -> assertThat(it).endsWith("/runs/x"));
            assertThat(browser.cookie("JSESSIONID")).isNotEmpty().isNotEqualTo(before);
            assertStatus(404, browser.get("/runs/x"));
            assertThat(browser.get("/camunda/api/admin/auth/user/default").body())
                    .contains("\"userId\":\"operator\"");
        }

        /** Spring treats braces as a URI variable. */
        @Test
        void theLoginLeadsBackToAnySearch() {
            Browser browser = Browser.anonymous(port);

            HttpResponse<String> answer = browser.form(
                    "/login",
                    Map.of("user", "operator", "password", "lab", "to", "/runs?text={a}"),
                    "Origin",
                    browser.root());

            assertStatus(302, answer);
            assertThat(answer.headers().firstValue("Location")).hasValue("/runs?text=%7Ba%7D");
            assertStatus(200, browser.get("/runs?text=%7Ba%7D"));
        }

        @Test
        void aSessionKeepsItsIdSoThatRequestsBesideEachOtherDoNotLogOut() {
            Browser browser = operatorInTasklist();
            String session = browser.cookie("JSESSIONID");

            browser.get("/runs");

            assertThat(browser.cookie("JSESSIONID")).isEqualTo(session);
        }

        @Test
        void aLoginEnds() {
            Browser browser = operatorInTasklist();

            browser.post("/logout", "", "Origin", browser.root());

            assertStatus(401, browser.get("/runs/x"));
        }

        @Test
        void aDeletedUserIsLoggedOut() {
            newcomer("leaver", "a-password", "operator");
            Browser browser = Browser.anonymous(port);
            browser.form("/login", Map.of("user", "leaver", "password", "a-password"));
            assertStatus(404, browser.get("/runs/x"));

            identities.deleteUser("leaver");

            assertStatus(401, browser.get("/runs/x"));
        }

        /** Camunda's pages would be blank now and then, whenever two people load one at the same moment. */
        @Test
        void aPageOfCamundaNamesItsOwnNonceHoweverManyAreLoaded() {
            List<HttpResponse<String>> pages = IntStream.range(0, 300)
                    .parallel()
                    .mapToObj(any -> Browser.anonymous(port).get("/camunda/app/tasklist/default/"))
                    .toList();

            assertThat(pages).hasSize(300).allSatisfy(page -> {
                String policy =
                        page.headers().firstValue("Content-Security-Policy").orElse("");
                String inPage = nonce("nonce=\"([^\"]+)\"", page.body());
                assertThat(inPage).matches("\\S+").isEqualTo(nonce("'nonce-([^']+)'", policy));
            });
        }

        private static String nonce(String pattern, String text) {
            Matcher matcher = Pattern.compile(pattern).matcher(text);
            return matcher.find() ? matcher.group(1) : "";
        }

        @Test
        void theLoginPageSaysThatThisIsALabAndLeadsToNoOtherSite() {
            HttpResponse<String> page = Browser.anonymous(port).get("/login?to=//evil.example/");

            assertStatus(200, page);
            assertThat(page.body()).contains("This is a lab").contains("name=\"to\" value=\"/\"");
        }

        @Test
        void theLoginPageWorksWithoutScriptsAndInlineStyles() {
            HttpResponse<String> page = Browser.anonymous(port).get("/login?to=//evil.example/");

            assertThat(page.body())
                    .contains("<form method=\"post\" action=\"/login\">")
                    .as("the only script keeps the fragment of a link")
                    .containsOnlyOnce("<script")
                    .contains("login.js\"></script>")
                    .doesNotContain("style=");
            assertThat(page.headers().firstValue("Content-Security-Policy"))
                    .hasValueSatisfying(
                            it -> assertThat(it).contains("default-src 'none'").doesNotContain("unsafe"));
            assertThat(page.headers().firstValue("Referrer-Policy"))
                    .as("with no-referrer a browser sends Origin: null from our own form")
                    .hasValue("same-origin");
            assertStatus(200, Browser.anonymous(port).get("/assets/login.css"));
        }

        @Test
        void aWrongPasswordIsRefusedOnThePage() {
            HttpResponse<String> page =
                    Browser.anonymous(port).form("/login", Map.of("user", "nobody", "password", "x"));

            assertStatus(401, page);
            assertThat(page.body()).contains("This login was refused");
        }

        @Test
        void anotherSiteChangesNothingInAPersonsName() {
            Browser browser = operatorInTasklist();

            assertThat(change(browser)).isEqualTo(403);
            assertThat(change(browser, "Origin", "https://evil.example")).isEqualTo(403);
            assertThat(change(browser, "Origin", "null")).isEqualTo(403);
            assertThat(change(browser, "Sec-Fetch-Site", "cross-site")).isEqualTo(403);
            assertThat(change(browser, "Sec-Fetch-Site", "same-site", "Origin", browser.root()))
                    .isEqualTo(403);
            assertStatus(403, browser.form("/login", Map.of("user", "x"), "Origin", "https://evil.example"));
        }

        @Test
        void ourPagesAndProgramsMayAskForAChange() {
            // 400 means that the request reached the handler, which requires a body
            Browser browser = operatorInTasklist();

            assertThat(change(browser, "Origin", browser.root())).isEqualTo(400);
            assertThat(change(browser, "Sec-Fetch-Site", "same-origin")).isEqualTo(400);
            assertThat(change(browser, "X-Requested-With", "quiesce")).isEqualTo(400);
            assertThat(change(as("operator"))).isEqualTo(400);
        }

        @ParameterizedTest
        @ValueSource(strings = {"/h2-console", "/actuator/env", "/runsx", "/WEB-INF/x", "/whatever"})
        void otherPathsAnswer404WithoutAChallenge(String path) {
            HttpResponse<String> answer = as("admin").get(path);

            assertThat(answer.statusCode()).isEqualTo(404);
            assertThat(answer.headers().firstValue("WWW-Authenticate")).isEmpty();
        }

        private int change(Browser browser, String... headers) {
            return browser.post("/runs/x/abort", "{}", headers).statusCode();
        }
    }

    @Nested
    class ByMonitoring {

        @ParameterizedTest
        @ValueSource(strings = {"/actuator/health/liveness", "/actuator/health/readiness"})
        void everybodyLearnsWhetherItIsUpAndNothingElse(String path) {
            HttpResponse<String> answer = Browser.anonymous(port).get(path);

            assertStatus(200, answer);
            assertThat(answer.body()).isEqualTo("{\"status\":\"UP\"}");
        }

        @ParameterizedTest
        @ValueSource(strings = {"/actuator/health", "/actuator/health/db", "/actuator/prometheus"})
        void monitoringDetailsNeedTheRightToSeeRuns(String path) {
            HttpResponse<String> stranger = Browser.anonymous(port).get(path);
            assertStatus(401, stranger);
            assertThat(stranger.headers().firstValue("WWW-Authenticate"))
                    .hasValueSatisfying(it -> assertThat(it).startsWith("Basic"));
            assertStatus(403, as("editor").get(path));
            assertThat(as("auditor").get(path).statusCode()).isNotIn(401, 403, 404);
        }

        @Test
        void anAuditorSeesWhatIsDown() {
            assertThat(as("auditor").get("/actuator/health/readiness").body())
                    .contains("\"engine\":{\"status\":\"UP\"}");
        }

        @ParameterizedTest
        @ValueSource(
                strings = {"", "/env", "/beans", "/heapdump", "/loggers", "/metrics", "/shutdown", "/prometheus/x"})
        void nothingElseOfTheActuatorIsThere(String endpoint) {
            assertStatus(404, as("admin").get("/actuator" + endpoint));
        }
    }
}
