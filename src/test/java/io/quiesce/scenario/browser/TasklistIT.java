package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import io.quiesce.support.wire.Wire;
import io.quiesce.support.wire.Wire.Trouble;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.By;

/** An operator stops a server with nothing but a browser, and an auditor watches in another. */
@Tag(Part.BROWSER)
class TasklistIT extends ScenarioIT {

    private static final String FROZEN = "frozen-flush";

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @RegisterExtension
    final RealBrowser auditor = new RealBrowser("-auditor");

    private final OurPages pages = new OurPages(auditor);
    private final OurPages screen = new OurPages(browser);

    @Test
    void anAuditorWatchesLiveWhileAnOperatorStopsAServer() throws IOException {
        hosts.fault("ovs-e1", FROZEN, Map.of());
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");
        tasklist.openStartForm("open-vstorage-stop-server", "ovs-lab");
        tasklist.select("Node", "ovs-e1");
        // Markdown and HTML in a reason must be shown as typed
        tasklist.fill("Reason", "A new *fan* <b>today</b>");
        tasklist.start();
        Run run = onlyRun("ovs-lab/ovs-e1");

        try (Wire wire = new Wire(port)) {
            pages.logIn(wire.port(), "auditor", "lab");
            pages.open(wire.port(), "/runs/" + run.id());
            pages.sees(By.id("questions"), "Approve");
            pages.openTab("commands");
            seesAllCommands(run);
            // a reload of the page would lose this mark
            auditor.driver().executeScript("window.sameAsBefore = true");
            pages.seesNoError();

            tasklist.open("Approve plan");
            assertThat(tasklist.shown()).contains("A new *fan* <b>today</b>", "ovs-e1", "web01", "files01");
            tasklist.choose("Approve");
            tasklist.complete();
            pages.openTab("decisions");
            pages.sees(By.id("decisions"), "chose Approve for the plan");
            pages.openTab("timeline");
            pages.sees(By.id("times"), "Stop virtual machines");
            pages.openTab("commands");

            tasklist.open("Decide on long flush");
            assertThat(tasklist.shown())
                    .contains("3 of 3 volumes are not flushed yet", "No progress for", "web01-root.raw");
            assertThat(hosts.off()).as("nobody has decided").isEmpty();
            wire.meets(Trouble.CUT);
            pages.sees(By.id("trouble"), "This page may be out of date");
            hosts.fix("ovs-e1", FROZEN);
            tasklist.waitUntilGone("Decide on long flush");
            wire.fix();

            assertThat(run.end()).isEqualTo("End_ServerIsOff");
            pages.sees(By.id("state"), "Node is off");
            pages.waitUntil(page -> !page.findElement(By.id("trouble")).isDisplayed());
        }
        assertThat(auditor.driver().executeScript("return window.sameAsBefore")).isEqualTo(true);
        // the page has missed no command
        pages.reads(By.id("command-count"), Long.toString(commands(run)));
        pages.openTab("timeline");
        assertThat(auditor.driver().findElements(By.cssSelector(".q-span-on"))).isEmpty();
        assertOnlyTheServerIsOff();
        tasklist.logOut();
    }

    private Run onlyRun(String businessKey) {
        JsonNode runs = new Desk(port, "admin")
                .get("/engine-rest/process-instance?rootProcessInstances=true")
                .body();
        assertThat(runs).hasSize(1);
        return new Run(port, runs.at("/0/id").asText(), businessKey);
    }

    /** A page that is opened late shows only the newest commands at first: "20 of 33". */
    private void seesAllCommands(Run run) {
        String sent = Long.toString(commands(run));
        pages.waitUntil(page -> pages.text(By.id("command-count")).endsWith(sent));
        if (auditor.driver().findElement(By.id("older")).isDisplayed()) {
            auditor.driver().findElement(By.id("older")).click();
        }
        pages.reads(By.id("command-count"), sent);
    }

    private void assertOnlyTheServerIsOff() {
        assertThat(hosts.off()).containsExactly("ovs-e1");
        assertThat(hosts.effects("shutdown requested")).hasSize(1);
        assertThat(hosts.effects("vm stopped"))
                .extracting(Effect::object)
                .containsExactlyInAnyOrder("web01", "files01");
        assertThat(hosts.effects("snapshot made"))
                .hasSize(3)
                .allSatisfy(effect -> assertThat(effect.node()).isEqualTo("ovs-e1"));
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(leases()).isZero();
    }

    private Tasklist onALaptop() {
        screen.onALaptop();
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");
        return tasklist;
    }

    @Test
    void aPersonStaysInTasklistAndSeesEachAnswerWithoutScrolling() {
        hosts.fault("ovs-e1", FROZEN, Map.of());
        Tasklist tasklist = onALaptop();
        tasklist.openStartForm("open-vstorage-shutdown", "ovs-lab");
        tasklist.fill("Reason", "CHG-2041: new UPS");
        tasklist.start();

        tasklist.opensWithAnswersInSight("Approve plan");
        screen.reads(By.cssSelector(".ask-what h2"), "Shut down ovs-lab now?");
        screen.sees(By.className("plan-not-checked"), "vpool1, vpool2");
        tasklist.showsWithoutScrolling(".plan-steps li:nth-child(2)");
        tasklist.press("Show all commands");
        screen.sees(By.className("plan-steps"), "shutdown -h now");
        tasklist.showsWithoutScrolling("[data-choice=approve] button");
        tasklist.press("Approve and start now");

        tasklist.opensWithAnswersInSight("Decide on long flush");
        screen.reads(By.cssSelector(".ask-what h2"), "3 of 12 volumes are not flushed yet");
        screen.sees(By.className("ask-items"), "web01-root.raw web01 ovs-e1");
        screen.sees(By.cssSelector("[data-choice=wait]"), "without progress");
        assertThat(screen.see(By.linkText("Help with this question")).getDomProperty("href"))
                .endsWith("/manual/questions#decide-on-long-flush");
        browser.driver().findElement(By.className("ask-force")).click();
        tasklist.showsWithoutScrolling(".ask-asked form");
        tasklist.giveReason("The electricians cannot wait");
        tasklist.opensWithAnswersInSight("Confirm force");
        assertThat(screen.text(By.className("ask-items"))).contains("unknown").doesNotContain(" 0 B");
        onlyRun("ovs-lab").decide("approver", "Task_ConfirmForce", "confirm");

        assertThat(tasklist.warning()).contains("ovs-e1 may hold data");
        tasklist.follows("Export");
        screen.sees(By.cssSelector("#followed-run #next button"), "Restart");
        screen.reads(By.cssSelector(".q-top a[href$='/questions']"), "Questions");

        hosts.fix("ovs-e1", FROZEN);
        tasklist.searchRunbook("vStorage", "Open vStorage: restart environment");
        tasklist.select("Cluster", "ovs-lab");
        tasklist.fill("Reason", "The UPS is in");
        tasklist.start();
        tasklist.opensWithAnswersInSight("Approve plan");
        tasklist.tickWarnings();
        tasklist.press("Approve and start now");

        tasklist.follows("Environment is back");
        screen.sees(By.cssSelector("#why p:has(.q-status-ok)"), "backend");
        assertThat(browser.driver().findElements(By.className("q-caution"))).isEmpty();
    }

    @Test
    void theApprovalOfALaterRunNamesItsTime() {
        Run run = start(
                "open-vstorage-shutdown",
                Map.of(
                        "cluster",
                        cluster(),
                        "reason",
                        "New UPS",
                        "notBefore",
                        LocalDate.now().plusDays(3) + " 02:00"));
        Tasklist tasklist = onALaptop();

        tasklist.open("Approve plan");
        screen.sees(By.className("plan-headline"), " 02:00");
        tasklist.choose("Approve");
        tasklist.showsWithoutScrolling(".plan-headline");

        screen.open(port, "/runs/" + run.id());
        screen.sees(By.cssSelector(".ask-what h2"), " 02:00");
        screen.sees(By.className("ask-origin"), "ovs-lab");
        screen.sees(By.cssSelector("[data-choice=approve] button"), " 02:00");
        assertThat(screen.questionOutOfSight()).isEmpty();
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
    }

    @Test
    void theWarningThatARunLeavesIsShownInTasklist() {
        Tasklist tasklist = onALaptop();
        tasklist.searchRunbook("Veritas", "Veritas: clean leave of a node");
        tasklist.select("Cluster", "vx-lab");
        tasklist.select("Node", "vx-2");
        tasklist.fill("Reason", "New HBA");
        tasklist.start();

        try {
            tasklist.opensWithAnswersInSight("Approve plan");
            tasklist.showsWithoutScrolling(".plan-steps li:nth-child(5)");
            screen.sees(By.className("plan-irreversible"), "cannot be undone");
            assertThat(screen.text(By.tagName("body"))).doesNotContain("Create task", "Set due date");
            assertThat(screen.questionOutOfSight()).isEmpty();
            assertThat(screen.text(By.className("task-card")))
                    .containsOnlyOnce("GAB ports")
                    .contains("(version ", "makes no progress for")
                    .doesNotContain("(v. ");
            assertThat(screen.text(By.className("nav-tabs"))).contains("Answer").doesNotContain("Form");
            onlyRun("vx-lab/vx-2").decide("operator", "Task_ApprovePlan", "approve");

            screen.sees(By.cssSelector("#followed-run h1"), "left cleanly");
            assertThat(tasklist.warning()).contains("close its GAB ports");
        } finally {
            // other tests share this lab
            new LabHosts(port, "vx-lab").reset();
            jdbc.sql("delete from caution where cluster = 'vx-lab'").update();
            jdbc.sql("delete from open_change where cluster = 'vx-lab'").update();
        }
    }

    @Test
    void aRefusedStartNamesTheFieldByItsLabel() {
        Tasklist tasklist = onALaptop();
        tasklist.openStartForm("open-vstorage-shutdown", "ovs-lab");
        tasklist.fill("Reason", "New UPS");
        tasklist.fill("Start at", "tonight");

        tasklist.press("Start");

        assertThat(tasklist.notice()).contains("started.\nStart at", "tonight").doesNotContain("variable");
    }

    @Test
    void cockpitShowsAnActiveRunAndLeadsToOurPageOnceItIsFinished() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        String inCockpit = "/camunda/app/cockpit/default/#/process-instance/" + run.id();
        screen.logIn(port, "auditor", "lab");
        screen.open(port, inCockpit);
        screen.see(By.linkText("Called Process Instances"));
        screen.see(By.partialLinkText("Finished runs")).click();
        screen.sees(By.tagName("h1"), "Runs");

        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        screen.open(port, inCockpit);

        assertThat(screen.see(By.id("run")).getDomAttribute("data-run")).isEqualTo(run.id());
    }

    @Test
    void tasklistSaysThatALateAnswerDoesNotCount() {
        Run run = start(SHUTDOWN);
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");
        tasklist.open("Approve plan");
        tasklist.choose("Approve");
        tasklist.awaitLook();

        run.decide("approver", "Task_ApprovePlan", "reject");
        tasklist.send();

        assertThat(tasklist.notice())
                .contains("The task 'Approve plan' is closed: it was already answered. Your answer was not recorded.");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        tasklist.logOut();
    }
}
