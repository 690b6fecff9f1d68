package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.Quiesce;
import io.quiesce.core.api.Routes;
import io.quiesce.runbooks.TestDiagrams;
import io.quiesce.scenario.browser.Axe;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.support.FreePort;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** A person logs in with a real browser against a real Keycloak, which accepts each refresh token only once. */
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.DEFINED_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:keycloak",
            "server.address=127.0.0.1",
            "quiesce.inventory=src/test/resources/engine/inventory.yml",
            "quiesce.lab=true",
            "quiesce.oidc.client-id=" + MockProvider.CLIENT,
            "quiesce.oidc.client-secret-command=echo " + MockProvider.SECRET,
            "quiesce.sso.groups.administrator.oidc=admins",
            "quiesce.sso.groups.operator.oidc=ops",
            "quiesce.sso.confirm-every=2s",
            "camunda.bpm.job-execution.enabled=false"
        })
@Import(TestDiagrams.class)
@DirtiesContext
@Tag(Part.DIRECTORIES)
class KeycloakIT {

    private static final int PORT = FreePort.find();
    private static final String HOME = "http://127.0.0.1:" + PORT;

    private static Keycloak keycloak;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @Autowired
    JdbcClient jdbc;

    @BeforeAll
    static void start() throws IOException {
        keycloak = new Keycloak();
        keycloak.createRealm(HOME);
    }

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry settings) {
        settings.add("server.port", () -> PORT);
        settings.add("quiesce.address", () -> HOME);
        settings.add("quiesce.oidc.issuer", keycloak::issuer);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (keycloak != null) {
            keycloak.stop();
        }
    }

    @Test
    void oneLoginServesAllApplicationsUntilThePersonLogsOutOrIsDisabled() throws Exception {
        open("/camunda/app/tasklist/default/");
        see("a.provider");
        Axe.findsNothingSerious(browser.driver());
        logIn();
        assertThat(browser.driver().getCurrentUrl()).startsWith(HOME + "/camunda/app/tasklist/");
        for (String application : List.of("tasklist", "admin", "cockpit")) {
            open("/camunda/app/%s/default/".formatted(application));
            see("li.account");
        }
        String token = newToken();

        // the logout ends Keycloak's session too, so that it asks for the password again
        see(".q-who").click();
        see("#account-menu button").click();
        see("#password");
        awaitTwoConfirmations();
        assertThat(statusWith(token)).isEqualTo(200);
        logIn();

        keycloak.change(HttpMethod.DELETE, "/it/users/jane/groups/admins", "");
        awaitTwoConfirmations();
        open("/camunda/app/admin/default/");
        assertThat(see("body").getText()).contains("may use Admin");

        keycloak.change(HttpMethod.PUT, "/it/users/jane", "{\"enabled\": false}");
        soon().until(() -> statusWith(token) == 401);
        open("/runs");
        assertThat(browser.driver().getCurrentUrl()).startsWith(HOME + "/login");

        keycloak.stop();
        soon().until(() -> {
            open("/login/oidc");
            return find("[role=alert]").getText().contains("not available");
        });

        // without the bar, Camunda shows its own form, which leads to ours
        browser.driver().executeCdpCommand("Network.enable", Map.of());
        browser.driver().executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of("*/bar?page=*")));
        open("/camunda/app/tasklist/default/");
        WebElement link = see("form[name=signinForm] a[href*='/login?']");
        browser.driver().executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of()));
        link.click();
        see("#user").sendKeys("operator");
        see("#password").sendKeys("lab", Keys.ENTER);
        soon().until(() -> find(".q-who").getText().equals("operator"));
    }

    private void logIn() {
        see("a.provider").click();
        see("#username").sendKeys("Jane");
        see("#password").sendKeys(Keycloak.PASSWORD, Keys.ENTER);
        soon().until(() -> find(".q-who").getText().equals("jane"));
    }

    private String newToken() {
        return (String) browser.driver()
                .executeAsyncScript(
                        """
                        const [route, until, done] = arguments;
                        fetch(route, { method: 'POST', headers: { 'Content-Type': 'application/json' },
                            body: JSON.stringify({ name: 'laptop', until }) })
                          .then(answer => answer.json()).then(token => done(token.secret));""", Routes.TOKENS, LocalDate.now().plusDays(7).toString());
    }

    private static int statusWith(String token) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(HOME + Routes.RUNS))
                .header("Authorization", "Bearer " + token)
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .statusCode();
    }

    private void awaitTwoConfirmations() {
        OffsetDateTime later = OffsetDateTime.now().plusSeconds(3);
        soon().until(() -> jdbc.sql("select confirmed_at from directory_subject")
                .query(OffsetDateTime.class)
                .single()
                .isAfter(later));
    }

    private void open(String path) {
        browser.driver().get(HOME + path);
    }

    private WebElement find(String selector) {
        return browser.driver().findElement(By.cssSelector(selector));
    }

    private WebElement see(String selector) {
        return soon().alias(selector).until(() -> find(selector), found -> true);
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions();
    }
}
