package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditInMemory;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Part;
import io.quiesce.support.Postgres;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An auditor uses the audit log in a real browser. PostgreSQL lets the test write beside the engine. */
@Tag(Part.BROWSER)
class AuditPageIT {

    private static final By SEAL = By.id("seal");
    private static final By ROWS = By.className("q-event");
    private static final By TABLE = By.className("q-log");

    @TempDir
    static Path directory;

    private static Postgres database;
    private static Forked application;
    private static int port;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @BeforeAll
    static void startWithSomeEvents() {
        database = Postgres.empty();
        application = Forked.start(
                directory,
                "engine",
                List.of(
                        "--server.port=0",
                        "--spring.datasource.url=" + database.url(),
                        "--quiesce.lab-directory=" + directory.resolve("lab"),
                        "--quiesce.seal.every=1d"));
        port = application.awaitPort();
        AuditLog log = AuditInMemory.log(new DriverManagerDataSource(database.url()), Clock.systemUTC());
        for (int change = 0; change < 200; change++) {
            log.record(inRun(AuditKind.HOST_CHANGED, "Stop the OSDs").withNode("ce-" + change % 4));
        }
        log.record(inRun(AuditKind.FORCED, "Forced the stop of ce-1")
                .withNode("ce-1")
                .withComment("Its <b>power supply</b> is failing.")
                .withSecondPerson("approver")
                .with("secondComment", "Agreed, see CHG-1011.")
                .asForced());
        log.record(inRun(AuditKind.RUN_ABORTED, "Aborted the run").withComment("The rack move is postponed."));
        log.record(AuditEvent.of(AuditKind.LOGIN_FAILED, "x".repeat(80), "Login failed from 10.20.4.31"));
    }

    private static AuditEvent inRun(AuditKind kind, String text) {
        return AuditEvent.of(kind, "operator", text)
                .withRun("4711")
                .withRunbook("ceph-shutdown")
                .withCluster("ceph-lab");
    }

    @AfterAll
    static void end() {
        application.close();
    }

    @Test
    void oneTickShowsWhoForcedWhatAndTheExportsHoldJustThat() {
        open();
        pages.see(By.cssSelector(".q-event summary")).click();
        pages.sees(TABLE, "Stop the OSDs");
        pages.see(By.linkText("Show older entries")).click();
        pages.see(By.linkText("Back to the newest"));

        pages.see(By.name("forced")).click();

        pages.reads(By.cssSelector(".q-kinds [aria-current]"), "All 1");
        assertThat(browser.driver().findElements(ROWS)).hasSize(1);
        assertThat(pages.text(ROWS))
                .contains("operator", "Its <b>power supply</b> is failing.", "Confirmed by approver", "CHG-1011");
        Desk auditor = new Desk(port, "auditor");
        String csv =
                new String(auditor.file(pages.see(By.linkText("CSV")).getDomAttribute("href")), StandardCharsets.UTF_8);
        JsonNode json = auditor.get(pages.see(By.linkText("JSON")).getDomAttribute("href"))
                .body();
        assertThat(csv.lines()).hasSize(2).last().asString().contains("operator,approver", "CHG-1011");
        assertThat(json.findValuesAsText("secondPerson")).containsExactly("approver");
        assertThat(auditor.get("/audit.json?kind=log").body().findValuesAsText("text"))
                .contains("Exported audit.csv", "Exported audit.json");

        pages.see(By.name("text")).sendKeys("nothing", Keys.ENTER);
        pages.sees(By.tagName("main"), "No entries match.");
        pages.seesNoError();
    }

    @Test
    void saysWhetherTheSealIsMissingIntactOrBrokenOnAnyScreen() {
        open();
        pages.sees(SEAL, "is not sealed yet");
        assertThat(browser.driver().findElements(By.className("q-sealed"))).isEmpty();
        Axe.findsNothingSerious(browser.driver());

        verifyAgain();
        pages.sees(SEAL, "is unaltered up to the last seal");
        new Desk(port, "auditor").file("/audit.csv?node=none");
        browser.driver().navigate().refresh();
        pages.sees(SEAL, "not sealed yet.");
        assertThat(pages.text(TABLE)).containsSubsequence("Exported audit.csv", "were sealed by", "Aborted the run");
        Axe.findsNothingSerious(browser.driver());

        long altered = database.client()
                .sql("update audit_event set person = 'nobody' where kind = 'run-aborted' returning no")
                .query(Long.class)
                .single();
        verifyAgain();
        pages.sees(SEAL, "is broken");
        pages.sees(By.cssSelector("#seal li"), Long.toString(altered));
        browser.driver()
                .executeCdpCommand(
                        "Emulation.setEmulatedMedia",
                        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
        pages.onASmallScreen();
        pages.see(By.cssSelector(".q-event summary")).click();
        pages.fitOnASmallScreen();
        Axe.findsNothingSerious(browser.driver());
        pages.seesNoError();
    }

    @Test
    void onlyAuditorsAndAdministratorsMayLook() {
        for (String path : List.of("/audit", "/audit.csv", "/audit.json", "/audit/export.zip")) {
            assertThat(List.of("", "operator", "approver", "editor"))
                    .as(path)
                    .map(person -> new Desk(port, person).get(path).status())
                    .containsExactly(401, 403, 403, 403);
        }
        assertThat(new Desk(port, "admin").get("/audit.json?node=none").status())
                .isEqualTo(200);
    }

    @Test
    void aWrongFilterIsNamedAndExportsNothing() {
        for (String path : List.of("/audit", "/audit.csv", "/audit.json")) {
            Desk.Answer answer = new Desk(port, "auditor").get(path + "?from=2027-02-30");

            assertThat(answer.status()).as(path).isEqualTo(400);
            assertThat(answer.body().toString()).contains("2027-02-30");
        }
    }

    private void open() {
        pages.logIn(port, "auditor", "lab");
        pages.see(By.linkText("Audit")).click();
    }

    private void verifyAgain() {
        pages.see(By.cssSelector("#seal button")).click();
    }
}
