package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.runbooks.Modeler;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** An approver reads what an editor has changed. */
@Tag(Part.BROWSER)
class ReleasePageIT extends ScenarioIT {

    private static final String MARKUP = "<img src=x> ${7*7} __${8*8}__";

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);
    private String deployment;

    @BeforeEach
    void deployAnEdit() throws IOException {
        String diagram = Modeler.addCommand(read("processes/ceph-shutdown.bpmn"), "Call_Clients", "<b>Sync", "sync")
                .replace("\"operator,approver\"", "\"operator,approver,editor\"")
                .replace("Wait for PGs active+clean", "&lt;img src=x&gt; __x__");
        Map<String, String> files = Map.of(
                "ceph-shutdown.bpmn", Modeler.deleteStep(diagram, "Call_Services"),
                "ceph-shutdown-start.form",
                        read("forms/ceph-shutdown-start.form").replace("\"Reason\"", "\"Ticket\""),
                "scripts/ceph/check-quorum.py",
                        read("processes/scripts/ceph/check-quorum.py") + "# " + MARKUP + "\u202e\n");
        HttpResponse<String> answer = new Modeler(port, "editor", "lab").deploy("ceph-shutdown", files);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        deployment = Json.readTree("a deployment", answer.body()).path("id").asText();
    }

    @AfterEach
    void takeBackTheEdit() {
        new Desk(port, "admin").delete("/engine-rest/deployment/" + deployment + "?cascade=true");
    }

    @Test
    void showsDroppedStepsOldAndNewValuesAndDiffsAsText() {
        pages.onALaptop();
        pages.logIn(port, "approver", "lab");
        pages.open(port, "/releases");
        pages.see(By.partialLinkText("Ceph: shut down cluster")).click();

        assertThat(pages.see(By.cssSelector("[aria-labelledby=differences-title]"))
                        .getText())
                .containsSubsequence("no longer run", "Stop Ceph daemons", "Removed from ceph-shutdown")
                .contains(
                        "Nothing calls the phase ceph-stop-services",
                        "candidateGroups operator,approver operator,approver,editor",
                        "name Wait for PGs active+clean <img src=x> __x__",
                        "arrows to Stop Ceph daemons (Call_Services) to <b>Sync (Call_Added)",
                        "Added: <b>Sync",
                        "+# " + MARKUP + "[U+202E]");
        assertThat(pages.text(By.className("q-removed"))).contains("Reason");
        assertThat(browser.driver().findElements(By.cssSelector("main img, main b")))
                .isEmpty();
        Axe.findsNothingSerious(browser.driver());
        pages.onASmallScreen();
        pages.fitOnASmallScreen();
        pages.seesNoError();
    }

    private static String read(String path) throws IOException {
        return Files.readString(Path.of(path));
    }
}
