package io.quiesce.access;

import static io.quiesce.access.WithDecideRunbook.PAGES_API;
import static io.quiesce.access.WithDecideRunbook.REST;
import static io.quiesce.access.WithDecideRunbook.assertStatus;
import static io.quiesce.access.directory.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.directory.TestDirectory;
import io.quiesce.core.api.Routes;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.support.Part;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ProcessEngine;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Logins, sessions and tokens of people from LDAP, while the directory changes or is down. */
@TestPropertySource(properties = {"spring.datasource.url=jdbc:h2:mem:ldap", "quiesce.ldap.timeout=60s"})
@Tag(Part.DIRECTORIES)
class LdapLoginIT extends WithDirectory {

    private static TestDirectory directory;

    @Autowired
    ProcessEngine engine;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        directory = new TestDirectory(folder);
    }

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry settings) throws Exception {
        directory.settings("ldap").forEach((name, value) -> settings.add(name, () -> value));
    }

    @AfterEach
    void theDirectoryAnswers() {
        directory.answerAgain();
    }

    @AfterAll
    static void stop() {
        directory.close();
    }

    private static HttpResponse<String> onPage(Browser browser, String name, String password) {
        return browser.form("/login", Map.of("user", name, "password", password));
    }

    private static HttpResponse<String> inTasklist(Browser browser, String name) {
        browser.get("/camunda/app/tasklist/default/");
        return browser.form(
                "/camunda/api/admin/auth/user/default/login/tasklist",
                Map.of("username", name, "password", PASSWORD),
                browser.tokenHeader());
    }

    private Browser session(String name) {
        Browser browser = Browser.anonymous(port);
        assertStatus(302, onPage(browser, name, PASSWORD));
        assertStatus(200, browser.get(Routes.RUNS));
        return browser;
    }

    /** Returns when the stream is open. The result is done when the server has closed it. */
    private CompletableFuture<?> eventStream(String token) throws Exception {
        engine.getRepositoryService()
                .createDeployment()
                .addClasspathResource("access/decide.bpmn20.xml")
                .deploy();
        String run =
                engine.getRuntimeService().startProcessInstanceByKey("decide").getId();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:%d/runs/%s/events".formatted(port, run)))
                .header("Authorization", "Bearer " + token)
                .build();
        HttpResponse<Stream<String>> events = HttpClient.newHttpClient().send(request, BodyHandlers.ofLines());
        assertThat(events.statusCode()).isEqualTo(200);
        return inBackground(() -> events.body().toList());
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
    }

    private List<String> details(String person, String kind, String detail) {
        return jdbc
                .sql("select * from audit_event where person = ? and kind = ? order by no")
                .params(person, kind)
                .query(AuditEntry::read)
                .list()
                .stream()
                .map(event -> event.details().get(detail))
                .toList();
    }

    @Test
    void eachDoorLeadsToOneIdentityHoweverTheNameIsTyped() throws Exception {
        directory.add("Jane", "ops", "storage");

        HttpResponse<String> tasklist = inTasklist(Browser.anonymous(port), " JANE ");
        assertStatus(200, tasklist);
        assertThat(tasklist.body()).contains("\"userId\":\"jane\"");
        assertStatus(200, session("jAne").get(PAGES_API + "/task"));
        assertThat(issuedTo(Browser.basic(port, "JanE", PASSWORD)).token().owner())
                .isEqualTo("jane");

        assertThat(groupsOf("jane")).containsOnly("operator", "storage-team");
        assertThat(details("jane", "login", "method")).containsExactly("camunda", "page", "basic");
    }

    @Test
    void parallelFirstLoginsMakeOneAccount() throws Exception {
        directory.add("paula", "ops");

        List<CompletableFuture<Integer>> logins = Stream.generate(() -> inBackground(() ->
                        Browser.basic(port, "paula", PASSWORD).get(Routes.RUNS).statusCode()))
                .limit(6)
                .toList();

        assertThat(logins).extracting(CompletableFuture::join).containsOnly(200);
    }

    /** A directory locks an account after a few wrong passwords. */
    @Test
    void aWrongPasswordIsTriedOnceAndAnEmptyOneNever() throws Exception {
        directory.add("walter", "ops");

        assertStatus(401, Browser.basic(port, "Walter", "wrong").get(REST + "/task"));
        assertStatus(401, onPage(Browser.anonymous(port), "walter", ""));

        assertThat(directory.binds("walter")).isOne();
        assertThat(details("walter", "login-failed", "reason")).containsExactly("wrong-password");
    }

    @Test
    void aDirectoryAccountTakesOverNoLocalOneAndNeedsAGroup() throws Exception {
        directory.add("auditor", "ops");
        directory.add("nina");

        assertStatus(401, onPage(Browser.anonymous(port), "auditor", PASSWORD));
        assertThat(directory.binds("auditor")).isZero();
        assertStatus(403, onPage(Browser.anonymous(port), "Auditor", PASSWORD));
        assertStatus(403, inTasklist(Browser.anonymous(port), "nina"));
        assertStatus(403, Browser.basic(port, "nina", PASSWORD).get(Routes.RUNS));

        assertThat(groupsOf("auditor")).containsOnly("auditor");
        assertThat(identities.createUserQuery().userId("nina").count()).isZero();
        assertThat(details("auditor", "login-failed", "reason")).containsExactly("wrong-password", "local-account");
        assertThat(details("nina", "login-failed", "reason")).containsOnly("no-group");
    }

    @Test
    void aRenameKeepsTheAccountAndTheOldNameStaysTaken() throws Exception {
        directory.add("rita", "ops");
        directory.join("rita.roe", "ops");
        Browser token = tokenOf(session("rita"));

        directory.rename("rita", "rita.roe");
        directory.add("rita", "leads");

        assertThat(inTasklist(Browser.anonymous(port), "rita.roe").body()).contains("\"userId\":\"rita\"");
        assertStatus(200, token.get(Routes.RUNS));
        assertStatus(403, inTasklist(Browser.anonymous(port), "rita"));
        assertThat(details("rita", "login-failed", "reason")).containsExactly("name-taken");
    }

    @Test
    void sessionsAndTokensLoseAGroupAndEndWithThePerson() throws Exception {
        directory.add("leo", "ops", "storage");
        Browser session = session("leo");
        Browser inCamunda = session("leo");
        Browser token = tokenOf(session);
        assertStatus(200, token.get(Routes.RUNS));

        directory.leave("leo", "ops");
        soon().untilAsserted(() -> assertStatus(403, token.get(Routes.RUNS)));
        soon().untilAsserted(() -> assertThat(
                        session.get("/camunda/api/admin/auth/user/default").body())
                .contains("welcome")
                .doesNotContain("tasklist"));

        directory.leave("leo", "storage");
        soon().untilAsserted(() -> assertStatus(401, token.get(Routes.RUNS)));
        assertStatus(401, inCamunda.get(PAGES_API + "/task"));

        directory.join("leo", "ops");
        Browser again = session("leo");
        assertStatus(401, session.get(Routes.RUNS));
        assertStatus(401, token.get(Routes.RUNS));

        directory.remove("leo");
        soon().untilAsserted(() -> assertStatus(401, again.get(Routes.RUNS)));
        assertThat(groupsOf("leo")).isEmpty();
    }

    @Test
    void whileTheDirectoryIsDownLocalLoginsWorkAndOnlySessionsAndTokensLapse() throws Exception {
        directory.add("anna", "leads");
        Browser session = session("anna");
        Browser inCamunda = session("anna");
        String secret = issuedTo(session).secret();
        Browser token = Browser.bearer(port, secret);
        CompletableFuture<?> stream = eventStream(secret);

        directory.fallSilent();
        soon().until(() -> directory.waiting() > 0);
        CompletableFuture<HttpResponse<String>> waiting =
                inBackground(() -> onPage(Browser.anonymous(port), "anna", PASSWORD));
        soon().until(() -> directory.waiting() > 1);
        assertStatus(200, Browser.basic(port, "operator", "lab").get(Routes.RUNS));
        assertStatus(200, session.get(Routes.RUNS));
        assertThat(waiting).isNotDone();
        directory.refuseBinds();
        assertStatus(503, waiting.join());
        assertThat(waiting.join().body()).contains("The directory is not available");
        assertThat(stream).isNotDone();

        sixteenMinutesPassFor("anna");
        assertStatus(401, session.get(Routes.RUNS));
        assertStatus(401, inCamunda.get(PAGES_API + "/task"));
        assertStatus(401, token.get(Routes.RUNS));
        soon().until(stream::isDone);
        assertThat(groupsOf("anna")).as("what an approval in advance needs").containsOnly("approver");
        assertThat(details("anna", "login-failed", "reason")).containsExactly("directory-unavailable", "not-confirmed");

        directory.answerAgain();
        soon().untilAsserted(() -> assertStatus(200, token.get(Routes.RUNS)));
    }
}
