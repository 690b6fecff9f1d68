package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.chromium.ChromiumNetworkConditions;

/** The front page tells an editor why a runbook was refused. Runs in a real browser. */
@Tag(Part.BROWSER)
class FrontPageIT {

    private static final By REFUSED = By.cssSelector("[aria-labelledby=refused-title]");

    /** A name that cannot be wrapped and is wider than a small screen. */
    private static final String LONG_NAME = "runbooks_" + "of_the_whole_site_".repeat(4);

    @TempDir
    static Path directory;

    private static Forked application;
    private static int port;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @BeforeAll
    static void startWithAFolder() throws IOException {
        application = Forked.start(
                directory,
                "engine",
                List.of(
                        "--server.port=0",
                        "--spring.datasource.url=jdbc:h2:mem:front-page",
                        "--quiesce.lab-directory=" + directory.resolve("lab"),
                        "--quiesce.runbooks=" + Files.createDirectory(directory.resolve(LONG_NAME)),
                        "--quiesce.runbooks-every=PT0.3S"));
        port = application.awaitPort();
    }

    @AfterAll
    static void end() {
        application.close();
    }

    @BeforeEach
    void aRunbookIsRefused() throws IOException {
        // an editor's typo in the name of a step
        write(diagram().replace("${assessRecovery}", "${assesRecovery}"));
    }

    @Test
    void anEditorSeesRefusedRunbooksButNoRuns() throws IOException {
        logIn("editor");

        pages.sees(REFUSED, "Task_AssessRecovery [unknown-step]: There is no step named 'assesRecovery'.");
        assertThat(browser.driver().findElements(By.cssSelector(".q-top nav a")))
                .extracting(link -> link.getText())
                .containsExactly("Home", "Runs", "Runbooks", "Cockpit");
        assertThat(pages.text(By.tagName("main"))).doesNotContain("Clusters", "ovs-lab", "Runs without");

        write(diagram());
        pages.sees(By.tagName("main"), "All runbooks in folders are deployed.");
        pages.seesNoError();
    }

    @ParameterizedTest
    @ValueSource(strings = {"editor", "operator"})
    void theListOfRefusedRunbooksIsAccessibleAndFitsASmallScreen(String person) {
        logIn(person);
        pages.sees(REFUSED, "unknown-step");
        Axe.findsNothingSerious(browser.driver());

        pages.onASmallScreen();
        pages.fitOnASmallScreen();
        Axe.findsNothingSerious(browser.driver());
        pages.seesNoError();
    }

    @Test
    void thePageReportsASilentServerUntilItIsBack() {
        By trouble = By.cssSelector("main [role=status]");
        logIn("operator");

        ChromiumNetworkConditions none = new ChromiumNetworkConditions();
        none.setOffline(true);
        browser.driver().setNetworkConditions(none);
        pages.sees(trouble, "the server does not answer");
        assertThat(pages.text(trouble)).matches("As of \\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d: .*");
        browser.driver().deleteNetworkConditions();
        pages.reads(trouble, "");

        browser.driver().manage().deleteAllCookies();
        pages.see(By.id("password"));
    }

    @Test
    void aShutdownIsAskedForInAdvanceAndWithdrawnWithTheKeyboardAlone() {
        logIn("operator");
        pages.open(port, "/in-advance");
        By approvals = By.cssSelector("[aria-labelledby=approvals-title]");

        pages.focus(By.cssSelector("input[name=cluster][value=ovs-lab]"));
        pages.press(Keys.SPACE);
        assertThat(browser.driver().findElements(By.cssSelector("input[name=ifNotReady]:checked")))
                .isEmpty();
        pages.focus(By.cssSelector("input[name=ifNotReady][value=go-on]"));
        pages.press(Keys.SPACE);
        pages.focus(By.name("reason"));
        browser.driver().switchTo().activeElement().sendKeys("batteries", Keys.ENTER);
        pages.sees(approvals, "ovs-lab: awaiting approval");
        Axe.findsNothingSerious(browser.driver());

        pages.focus(By.cssSelector("#approvals-title ~ ul summary"));
        pages.press(Keys.ENTER);
        pages.focus(By.cssSelector("#approvals-title ~ ul .q-danger"));
        pages.press(Keys.ENTER);
        pages.sees(approvals, "withdrawn by operator");
        pages.onASmallScreen();
        pages.fitOnASmallScreen();
        Axe.findsNothingSerious(browser.driver());
        pages.seesNoError();
    }

    @Test
    void aPlanOnlyRunIsStartedOnOurOwnPageWithTheKeyboardAlone() {
        logIn("operator");
        pages.focus(By.cssSelector("#start-hosts-lab summary"));
        pages.press(Keys.ENTER);
        pages.focus(By.cssSelector("a[href^='/start/hosts-shutdown']"));
        Axe.findsNothingSerious(browser.driver());
        pages.press(Keys.ENTER);

        pages.see(By.name("reason")).sendKeys("a drill");
        pages.focus(By.cssSelector("#more-options summary"));
        pages.press(Keys.ENTER);
        pages.focus(By.name("planOnly"));
        pages.press(Keys.SPACE);
        pages.onASmallScreen();
        pages.fitOnASmallScreen();
        Axe.findsNothingSerious(browser.driver());
        pages.press(Keys.ENTER);

        pages.sees(By.id("answer"), "a drill");
        pages.open(port, "/");
        pages.sees(By.className("q-lately"), "hosts-lab: Plan only");
    }

    private void logIn(String person) {
        pages.logIn(port, person, "lab");
    }

    private static String diagram() throws IOException {
        return Files.readString(Path.of("processes/vxvm-assess-recovery.bpmn"));
    }

    private static void write(String diagram) throws IOException {
        Files.writeString(directory.resolve(LONG_NAME).resolve("vxvm-assess-recovery.bpmn"), diagram);
    }
}
