package io.quiesce.access;

import static io.quiesce.access.WithDecideRunbook.assertStatus;
import static io.quiesce.access.directory.MockProvider.DISCOVERY;
import static io.quiesce.access.directory.MockProvider.parameter;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.directory.MockProvider;
import io.quiesce.core.api.Routes;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.support.Part;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Logins, sessions and tokens by OpenID Connect. The test stands in for a proxy with another address and a prefix. */
@TestPropertySource(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:oidc",
            "server.servlet.context-path=/q",
            "quiesce.address=https://localhost/q/",
            "quiesce.oidc.client-id=" + MockProvider.CLIENT,
            "quiesce.oidc.client-secret-command=echo " + MockProvider.SECRET,
            "quiesce.sso.groups.operator.oidc=ops",
            "quiesce.sso.groups.auditor.oidc=audit"
        })
@TestMethodOrder(OrderAnnotation.class)
@Tag(Part.DIRECTORIES)
class OidcLoginIT extends WithDirectory {

    private static final String RUNS = "/q" + Routes.RUNS;

    private static MockProvider provider;

    @BeforeAll
    static void theProviderIsDownAtTheStart() {
        provider = new MockProvider();
        provider.answers(DISCOVERY, 503, "{}");
    }

    @DynamicPropertySource
    static void issuer(DynamicPropertyRegistry settings) {
        settings.add("quiesce.oidc.issuer", provider::issuer);
    }

    @AfterAll
    static void stop() {
        provider.close();
    }

    @Test
    @Order(1)
    void aLocalLoginWorksWhileTheProviderIsDown() {
        Browser browser = Browser.anonymous(port);

        HttpResponse<String> page = browser.get("/q/login/oidc?to=/runs");

        assertStatus(503, page);
        assertThat(page.body()).contains("name=\"password\"", "href=\"/q/login/oidc?to=/runs\"");
        assertStatus(302, browser.form("/q/login", Map.of("user", "operator", "password", "lab")));
        assertStatus(200, browser.get(RUNS));
        assertThat(location(browser.post("/q/logout", "", OUR_PAGE))).isEqualTo("/q/login");
    }

    @Test
    void oneLoginAndOneLogoutServeOurPagesAndCamundas() throws Exception {
        provider.knows("Jane", "ops", "administrator");
        Browser browser = Browser.anonymous(port);
        String callback = atProvider(browser, "/runs");
        String before = browser.cookie("JSESSIONID");

        assertThat(location(browser.get(callback))).isEqualTo("/q/runs");

        assertThat(browser.cookie("JSESSIONID")).isNotEqualTo(before);
        assertThat(groupsOf("jane")).containsExactly("operator");
        assertStatus(200, browser.get(RUNS));
        assertThat(browser.get("/q/camunda/api/admin/auth/user/default").body()).contains("\"jane\"", "tasklist");

        HttpResponse<String> logout = browser.post("/q/logout", "", OUR_PAGE);

        String next = logout.headers().firstValue("Refresh").orElseThrow().replace("0; url=", "");
        assertThat(next).startsWith(provider.issuer() + "/endsession?id_token_hint=ey");
        assertThat(parameter(next, "post_logout_redirect_uri")).isEqualTo("https://localhost/q/login");
        assertStatus(401, browser.get(RUNS));
        assertStatus(404, browser.get("/q/camunda/api/admin/auth/user/default"));
        assertThat(events(AuditKind.LOGIN, "jane")).singleElement().asString().contains("oidc");
        assertThat(events(AuditKind.LOGOUT, "jane")).hasSize(1);
    }

    @Test
    void aCallbackWorksOnceAndOnlyInTheBrowserThatBeganTheLogin() throws Exception {
        provider.knows("karl", "ops");
        Browser karl = Browser.anonymous(port);
        Browser other = Browser.anonymous(port);
        String callback = atProvider(karl, "//elsewhere.invalid/");

        assertStatus(400, other.get(callback));
        atProvider(other, "/");
        assertStatus(400, other.get(callback));
        assertStatus(401, other.get(RUNS));
        assertThat(location(karl.get(callback))).isEqualTo("/q/");
        assertStatus(400, karl.get(callback));
        assertThat(events(AuditKind.LOGIN_FAILED, "unknown-state")).isNotEmpty();
    }

    @Test
    void refusedLoginsOpenNoSessionAndAreRecorded() throws Exception {
        Browser browser = Browser.anonymous(port);

        provider.knows("Admin", "ops");
        assertStatus(403, browser.get(atProvider(browser, "/")));
        provider.knows("guest", "visitors");
        assertStatus(403, browser.get(atProvider(browser, "/")));
        assertStatus(401, browser.get(atProvider(browser, "/").replace("code=", "error=")));
        assertStatus(502, browser.get(atProvider(browser, "/").replace("code=", "nothing=")));

        assertStatus(401, browser.get(RUNS));
        for (String reason : List.of("local-account", "no-group", "denied-by-provider", "invalid-response")) {
            assertThat(events(AuditKind.LOGIN_FAILED, reason)).as(reason).hasSize(1);
        }
    }

    @Test
    void sessionsAndTokensFollowTheGroupsAndEndWithTheLastOne() throws Exception {
        provider.knows("lena", "ops");
        provider.requests.clear();
        Browser session = logIn();
        Browser token = tokenOf(session);

        provider.knows("lena", "audit");
        soon().untilAsserted(() -> assertThat(groupsOf("lena")).containsExactly("auditor"));
        assertStatus(200, token.get(RUNS));
        provider.knows("lena");

        soon().untilAsserted(() -> assertStatus(401, session.get(RUNS)));
        assertStatus(401, token.get(RUNS));
        assertThat(groupsOf("lena")).isEmpty();
        assertThat(provider.usedRefreshTokens()).hasSizeGreaterThan(1).doesNotHaveDuplicates();
        provider.knows("lena", "ops");
        logIn();
        assertStatus(401, token.get(RUNS));
    }

    @Test
    void anOverageMarkerOnlyPauses() throws Exception {
        provider.knows("olaf", "ops");
        Browser token = tokenOf(logIn());

        provider.claims.put("_claim_names", Map.of("groups", "src1"));
        provider.claims.remove("groups");
        provider.requests.clear();
        soon().until(() -> provider.usedRefreshTokens().size() > 1);
        sixteenMinutesPassFor("olaf");

        assertStatus(401, token.get(RUNS));
        assertThat(groupsOf("olaf")).containsExactly("operator");
        provider.knows("olaf", "ops");
        soon().untilAsserted(() -> assertStatus(200, token.get(RUNS)));
    }

    @Test
    void aStrangerKeepsFewSessionsAndNoLongTarget() throws Exception {
        provider.knows("paul", "ops");
        Browser first = Browser.anonymous(port);
        String abandoned = atProvider(first, "/");
        for (int login = 0; login < 100; login++) {
            Browser.anonymous(port).get("/q/login/oidc");
        }
        Browser last = Browser.anonymous(port);

        assertThat(location(last.get(atProvider(last, "/%C4%80" + "a".repeat(7_000)))))
                .isEqualTo("/q/");
        assertStatus(400, first.get(abandoned));
    }

    @Test
    void anEndedRefreshTokenEndsSessionsAndPausesTokensUntilTheNextLogin() throws Exception {
        provider.knows("mia", "ops");
        Browser session = logIn();
        Browser token = tokenOf(session);

        provider.answers("token", 400, "{\"error\": \"invalid_grant\"}");

        soon().until(() -> events(AuditKind.ACCESS_WITHDRAWN, "mia").size() == 1);
        assertStatus(401, session.get(RUNS));
        assertStatus(401, token.get(RUNS));
        provider.answerAgain();
        logIn();
        assertStatus(200, token.get(RUNS));
    }

    @Test
    void rightsLapseWhileTheProviderFailsAndTokensReturnWithIt() throws Exception {
        provider.knows("nils", "ops");
        Browser session = logIn();
        Browser token = tokenOf(session);

        provider.answers("token", 503, "{}");
        provider.requests.clear();
        soon().until(() -> !provider.usedRefreshTokens().isEmpty());
        assertStatus(200, token.get(RUNS));

        sixteenMinutesPassFor("nils");

        assertStatus(401, token.get(RUNS));
        assertStatus(401, session.get(RUNS));
        assertThat(groupsOf("nils")).containsExactly("operator");
        provider.answerAgain();
        soon().untilAsserted(() -> assertStatus(200, token.get(RUNS)));
    }

    /** Begins a login, and returns the path and query with which the provider sends the browser back. */
    private String atProvider(Browser browser, String to) throws Exception {
        provider.answerAgain();
        HttpResponse<String> begun =
                soon().until(() -> browser.get("/q/login/oidc?to=" + to), answer -> answer.statusCode() == 302);
        URI back = provider.authorize(location(begun));
        assertThat(back.toString()).startsWith("https://localhost/q/login/oidc/callback?");
        return back.getRawPath() + "?" + back.getRawQuery();
    }

    private Browser logIn() throws Exception {
        Browser browser = Browser.anonymous(port);
        assertStatus(302, browser.get(atProvider(browser, "/")));
        return browser;
    }

    private List<String> events(AuditKind kind, String value) {
        return AuditInMemory.entries(jdbc, kind).stream()
                .map(AuditEntry::jsonLine)
                .filter(line -> line.contains("\"" + value + "\""))
                .toList();
    }

    private static String location(HttpResponse<String> answer) {
        assertStatus(302, answer);
        return answer.headers().firstValue("Location").orElseThrow();
    }
}
