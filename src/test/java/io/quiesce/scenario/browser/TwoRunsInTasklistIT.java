package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** While Tasklist follows one run, the question of another run stays open and can be answered. */
@Tag(Part.BROWSER)
class TwoRunsInTasklistIT extends ScenarioIT {

    private static final String HOSTS = "hosts-lab";
    private static final By HEADLINE = By.cssSelector(".ask-what h2");

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages screen = new OurPages(browser);
    private Tasklist tasklist;
    private Run other;
    private String otherQuestion;

    @BeforeEach
    void logInWhileAQuestionWaits() {
        other = start("hosts-shutdown", Map.of("cluster", HOSTS, "reason", "New UPS"));
        otherQuestion = other.awaitTask("Task_ApprovePlan");
        tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");
    }

    @Test
    void theQuestionThatWasOpenAtAStartCanBeOpenedAgain() {
        openQuestionOf(HOSTS);
        tasklist.searchRunbook("vStorage", "Open vStorage: check services and vPools");
        tasklist.select("Cluster", cluster());
        tasklist.fill("Reason", "New UPS");
        tasklist.start();
        screen.see(By.cssSelector("#followed-run h1"));

        openQuestionOf(HOSTS);

        assertOtherQuestionCanBeAnswered();
    }

    @Test
    void aLateReplyToAnAnswerDoesNotCloseTheQuestionThatWasOpenedMeanwhile() {
        Run answered = start(SHUTDOWN);
        openQuestionOf(cluster());
        holdBackReplies();
        reject();
        assertThat(answered.end()).isEqualTo("End_PlanWasRejected");

        openQuestionOf(HOSTS);
        browser.driver().executeScript("passReplies()");

        assertOtherQuestionCanBeAnswered();
    }

    private void holdBackReplies() {
        browser.driver().executeScript("""
                        const send = window.fetch;
                        const passed = new Promise(resolve => { window.passReplies = resolve; });
                        window.fetch = (url, options) => send(url, options)
                          .then(reply => options?.method === 'POST' ? passed.then(() => reply) : reply);
                        """);
    }

    private void openQuestionOf(String cluster) {
        tasklist.openTaskOf(cluster);
        screen.sees(HEADLINE, cluster);
    }

    private void reject() {
        tasklist.press("Reject…");
        tasklist.giveReason("Not today");
    }

    private void assertOtherQuestionCanBeAnswered() {
        tasklist.awaitPollsOfFollowedRun();
        assertThat(browser.driver().getCurrentUrl()).contains("task=" + otherQuestion);

        reject();

        assertThat(other.end()).isEqualTo("End_PlanWasRejected");
        tasklist.follows("rejected");
    }
}
