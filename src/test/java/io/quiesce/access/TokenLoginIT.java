package io.quiesce.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.api.IssuedToken;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.TokenRequest;
import io.quiesce.core.basics.Json;
import io.quiesce.core.basics.ServiceAccounts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.engine.identity.User;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a token opens, and what it does not. */
class TokenLoginIT extends WithDecideRunbook {

    private static final String PASSWORD = "a-password";
    private static final String UNTIL =
            LocalDate.now(ZoneOffset.UTC).plusDays(7).toString();
    private static final String REQUEST = Json.write(new TokenRequest("laptop", UNTIL, null));
    private static final String[] OUR_PAGE = {"Sec-Fetch-Site", "same-origin"};

    @AfterEach
    void noTokenIsLeft() {
        jdbc.sql("delete from api_token").update();
    }

    private Browser tina() {
        return Browser.basic(port, "tina", PASSWORD);
    }

    private IssuedToken tokenOfTina(String... groups) {
        newcomer("tina", PASSWORD, groups);
        return issued(tina().post(Routes.TOKENS, REQUEST));
    }

    private static IssuedToken issued(HttpResponse<String> answer) {
        assertStatus(201, answer);
        return Json.read("a token", answer.body(), IssuedToken.class);
    }

    private Browser with(IssuedToken token) {
        return Browser.bearer(port, token.secret());
    }

    @Test
    void worksWhereverAPasswordDoesAndOpensNoSession() {
        IssuedToken token = tokenOfTina("operator");

        for (Browser program : List.of(with(token), Browser.basic(port, "tina", token.secret()))) {
            for (String path :
                    List.of(Routes.RUNS, REST + "/task", "/power-failure", "/actuator/prometheus", "/runs")) {
                assertStatus(200, program.get(path));
            }
            assertStatus(200, program.delete("/power-failure?cluster=test-ovs"));
            assertThat(program.cookie("JSESSIONID")).isEmpty();
        }
        assertStatus(401, Browser.basic(port, "admin", token.secret()).get(Routes.RUNS));
        assertStatus(401, Browser.anonymous(port).form("/login", Map.of("user", "tina", "password", token.secret())));
        assertThat(with(token).get(PAGES_API + "/task").statusCode()).isEqualTo(401);
    }

    @Test
    void actsAsItsOwnerWithTheGroupsOfNow() {
        Browser program = with(tokenOfTina("operator"));

        String run = Json.readTree(
                        "a run",
                        program.post(REST + "/process-definition/key/decide/start", "{}")
                                .body())
                .path("id")
                .asText();
        assertThat(history.createHistoricProcessInstanceQuery()
                        .processInstanceId(run)
                        .singleResult()
                        .getStartUserId())
                .isEqualTo("tina");

        identities.deleteMembership("tina", "operator");
        assertStatus(403, program.get(Routes.RUNS));
        assertStatus(403, program.get(Routes.CLUSTERS));
        assertStatus(403, program.get("/actuator/prometheus"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoked", "expired", "new password", "deleted"})
    void endsAtOnceAndEndsItsEventStream(String how) {
        IssuedToken token = tokenOfTina("auditor");
        String run = startedRun();
        Stream<String> events = HttpClient.newHttpClient()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create(tina().root() + "/runs/" + run + "/events"))
                                .header("Authorization", "Bearer " + token.secret())
                                .build(),
                        BodyHandlers.ofLines())
                .join()
                .body();
        CompletableFuture<List<String>> lines = CompletableFuture.supplyAsync(events::toList);
        await().during(Duration.ofMillis(2500)).until(() -> !lines.isDone());

        switch (how) {
            case "revoked" ->
                assertStatus(
                        200,
                        as("admin").delete(Routes.TOKENS + "/" + token.token().id()));
            case "expired" ->
                jdbc.sql("update api_token set expires_at = issued_at").update();
            case "deleted" -> identities.deleteUser("tina");
            default -> {
                User tina = identities.createUserQuery().userId("tina").singleResult();
                tina.setPassword("another-password");
                identities.saveUser(tina);
            }
        }

        assertStatus(401, with(token).get(Routes.RUNS));
        assertStatus(401, with(token).get(REST + "/task"));
        assertThat(lines).succeedsWithin(Duration.ofSeconds(10));
        assertThat(lines.join()).contains("event:run");
    }

    @Test
    void makesNoTokenAndChangesNoLoginEvenForAnAdministrator() {
        IssuedToken token = tokenOfTina("administrator");
        String password = Json.write(Map.of("password", "another-password", "authenticatedUserPassword", PASSWORD));
        String user = Json.write(Map.of("profile", Map.of("id", "eve"), "credentials", Map.of("password", PASSWORD)));

        for (Browser program : List.of(with(token), Browser.basic(port, "tina", token.secret()))) {
            assertStatus(403, program.post(Routes.TOKENS, REQUEST));
            assertStatus(403, program.form("/tokens", Map.of("name", "more", "until", UNTIL)));
            for (String root : List.of(REST, REST + "/engine/default")) {
                assertStatus(403, program.put(root + "/user/tina/credentials", password));
                assertStatus(403, program.put(root + "/%75ser/tina/credentials", password));
                assertStatus(403, program.post(root + "/user/create", user));
                assertStatus(403, program.put(root + "/group/approver/members/tina", ""));
                assertStatus(403, program.post(root + "/authorization/create", "{}"));
                assertStatus(200, program.get(root + "/user"));
            }
        }

        assertStatus(204, tina().put(REST + "/user/tina/credentials", password));
    }

    @Test
    void anAdministratorIssuesTheTokenOfAServiceAccount() {
        newcomer("ci", PASSWORD, ServiceAccounts.GROUP, "auditor");
        String forCi = Json.write(new TokenRequest("pipeline", UNTIL, "ci"));

        assertStatus(403, as("operator").post(Routes.TOKENS, forCi));
        assertStatus(403, Browser.basic(port, "ci", PASSWORD).post(Routes.TOKENS, forCi));
        assertStatus(403, as("admin").post(Routes.TOKENS, Json.write(new TokenRequest("twin", UNTIL, "approver"))));
        IssuedToken token = issued(as("admin").post(Routes.TOKENS, forCi));

        assertStatus(200, with(token).get(Routes.RUNS));
        assertThat(with(token).get(Routes.TOKENS).body())
                .contains("pipeline", "active")
                .doesNotContain(token.secret());
        assertThat(as("operator").get(Routes.TOKENS).body()).isEqualTo("[]");
        assertThat(as("admin").get("/tokens").body()).contains("pipeline", "<option value=\"ci\"");
    }

    @Test
    void wrongPasswordsDoNotDelayATokenAndWrongTokensDelayNoPassword() {
        newcomer("guessed", PASSWORD, "auditor");
        Browser person = Browser.basic(port, "guessed", PASSWORD);
        IssuedToken token = issued(person.post(Routes.TOKENS, REQUEST));
        Duration longerThanAnAnswer = LoginThrottle.MAX_PAUSE.minusMillis(100);

        for (int attempt = 0; attempt < 6; attempt++) {
            assertStatus(
                    401, Browser.basic(port, "guessed", "qsc_" + "0".repeat(64)).get(Routes.TOKENS));
        }
        assertThat(CompletableFuture.runAsync(() -> assertStatus(200, person.get(Routes.TOKENS))))
                .succeedsWithin(longerThanAnAnswer);

        for (int attempt = 0; attempt < 5; attempt++) {
            assertStatus(401, Browser.basic(port, "guessed", "wrong").get(Routes.TOKENS));
        }
        assertThat(CompletableFuture.runAsync(
                        () -> assertStatus(200, with(token).get(Routes.TOKENS))))
                .succeedsWithin(longerThanAnAnswer);
    }

    @Test
    void thePageShowsTheSecretOnceAndRevokesIt() {
        newcomer("tina", PASSWORD, "auditor");
        Browser tina = loggedIn("tina", PASSWORD);
        Map<String, String> form = Map.of("name", "laptop", "until", UNTIL);
        assertStatus(403, tina.form("/tokens", form, "Sec-Fetch-Site", "cross-site"));

        HttpResponse<String> page = tina.form("/tokens", form, OUR_PAGE);
        String secret = first("(qsc_\\w+)", page.body());

        assertThat(page.headers().firstValue("Cache-Control").orElseThrow()).contains("no-store");
        assertStatus(200, Browser.bearer(port, secret).get(Routes.RUNS));
        assertThat(tina.get("/tokens").body())
                .contains("laptop", UNTIL, "Active")
                .doesNotContain(secret);
        assertStatus(409, tina.form("/tokens", form, OUR_PAGE));
        assertThat(tina.form("/tokens", Map.of("name", "<b>"), OUR_PAGE).body())
                .contains("&lt;b&gt;")
                .doesNotContain("<b>");

        assertStatus(302, tina.form(first("(/tokens/[-\\w]+/revoke)", page.body()), Map.of(), OUR_PAGE));

        assertThat(tina.get("/tokens").body()).contains("Revoked by tina");
        assertStatus(401, tina.get(Routes.RUNS, "Authorization", "Bearer " + secret));
    }

    private static String first(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void theDescriptionIsOnlyForThoseWhoAreLoggedIn() {
        assertStatus(401, Browser.anonymous(port).get(Routes.DESCRIPTION));
        assertStatus(404, Browser.anonymous(port).get("/v3/api-docs"));
        assertStatus(404, as("admin").get("/v3/api-docs"));

        assertThat(Json.readTree(
                                "the description",
                                as("editor").get(Routes.DESCRIPTION).body())
                        .path("paths")
                        .has(Routes.RUNS))
                .isTrue();
    }
}
