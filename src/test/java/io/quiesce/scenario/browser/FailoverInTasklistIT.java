package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** An operator takes a node with linked service groups out and brings it back in Tasklist, and an auditor watches. */
@Tag(Part.BROWSER)
class FailoverInTasklistIT extends LeaveInTasklistIT {

    private static final String LONG_WAIT = "Decide on slow service group";

    @RegisterExtension
    final RealBrowser auditor = new RealBrowser("-auditor");

    @Test
    void everyServiceRunsAfterTheLeaveAndIsHomeAfterTheRejoin() throws IOException, InterruptedException {
        layout.apply("slow-stock");
        Set<String> before = layout.inService();
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");

        Run leave = startAndApprove(tasklist, LEAVE, "10s");
        tasklist.opensWithAnswersInSight(LONG_WAIT);
        new OurPages(browser).sees(By.className("ask-all"), "stock");
        assertThat(layout.inService()).contains("vf-2 member").noneMatch(it -> it.endsWith("stockd"));
        keepWaitingWhileTheAuditorWatches(tasklist, leave);
        layout.letPass(Duration.ofDays(1));

        tasklist.follows("Node has left cleanly");
        assertEndsGreen(leave, LEFT);
        assertEveryServiceRunsWithoutTheNode();

        Run rejoin = startAndApprove(tasklist, "vxvm-rejoin", "30 minutes");
        tasklist.follows("Node is back");
        assertEndsGreen(rejoin, BACK);
        assertThat(layout.inService()).isEqualTo(before);
        assertThat(hosts.objectsOf("group offline")).doesNotContain("books");
    }

    private void keepWaitingWhileTheAuditorWatches(Tasklist tasklist, Run run) {
        OurPages pages = new OurPages(auditor);
        pages.logIn(port, "auditor", "lab");
        pages.open(port, "/runs/" + run.id());
        pages.sees(By.id("questions"), "stock");
        tasklist.press("Wait");
        pages.waitUntil(page -> page.findElement(By.id("decisions"))
                .getDomProperty("textContent")
                .contains("Wait"));
    }

    /** The priorities send stock to vf-3. Those of billing prefer vf-1, where its remote child runs. */
    private void assertEveryServiceRunsWithoutTheNode() throws IOException {
        assertThat(layout.inService())
                .containsExactlyInAnyOrder(
                        "vf-1 member",
                        "vf-1 booksd",
                        "vf-1 shopd",
                        "vf-3 member",
                        "vf-3 /stock",
                        "vf-3 stockd",
                        "vf-3 billingd");
        assertThat(history())
                .containsSubsequence(
                        "vf-1 group offline shop",
                        "vf-2 group offline stock",
                        "vf-2 unmounted /stock",
                        "vf-3 mounted /stock",
                        "vf-1 group online shop",
                        "vf-2 leave begun vf-2");
    }
}
