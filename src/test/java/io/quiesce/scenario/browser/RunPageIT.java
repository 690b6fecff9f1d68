package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** People watch a run and look back at it, in a real browser. */
@Tag(Part.BROWSER)
class RunPageIT extends ScenarioIT {

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @TempDir
    Path directory;

    /** Between two polls, a run may send more commands than one response holds. */
    @Test
    void aPageOpenedBeforeTheFirstCommandLoadsAllCommands() {
        pages.open(port, "/login");

        Object shown = browser.driver().executeAsyncScript("""
                        const done = arguments[arguments.length - 1];
                        import('/assets/runs/commands.js').then(async ({ CommandList }) => {
                          const all = Array.from({ length: 33 }, (_, i) => ({ no: 33 - i, line: 'true', sent: '2026-01-01T00:00:00Z' }));
                          const list = new CommandList(document.body, {
                            now: () => Date.now(),
                            commands: async (wanted, { limit, before }) => ({ commands: all.filter(({ no }) => no < before).slice(0, limit) }),
                          });
                          await list.take({ run: {}, commandCount: 0, commands: [] });
                          await list.take({ run: {}, commandCount: 33, commands: all.slice(0, 20) });
                          return list.known.size;
                        }).then(done, failure => done(String(failure)));
                        """);

        assertThat(shown).isEqualTo(33L);
    }

    @Test
    void aBugReportIsOfferedOnThePageAndNamedInTheRecord() throws IOException, NoSuchAlgorithmException {
        hosts.fault("ovs-e2", "unreachable", Map.of());
        Run run = start("open-vstorage-health-check", Map.of("cluster", cluster(), "reason", "a look"));
        run.decide("operator", "Task_ResolveServices", "accept");
        run.end();
        byte[] archive = new Desk(port, "auditor").file("/runs/" + run.id() + "/reports/1.zip?masked=true");
        pages.logIn(port, "auditor", "lab");

        pages.open(port, "/runs/" + run.id());
        pages.openTab("reports");
        pages.sees(By.id("reports"), "Report and logs (zip)");
        pages.sees(By.id("reports"), "Bug report 1");
        pages.see(By.id("export")).click();
        pages.sees(By.id("export"), "Support bundle");
        pages.openRecord(port, run, directory);
        pages.openTab("reports");

        pages.sees(
                By.id("reports"),
                "bug-report-1-masked.zip, %d bytes, SHA-256 %s"
                        .formatted(
                                archive.length,
                                HexFormat.of()
                                        .formatHex(MessageDigest.getInstance("SHA-256")
                                                .digest(archive))));
        assertThat(browser.driver().findElements(By.cssSelector("#reports a"))).isEmpty();
        pages.seesNoError();
        Axe.findsNothingSerious(browser.driver());
    }

    @Test
    void theRunningStepIsFollowedLive() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        pages.logIn(port, "auditor", "lab");
        pages.open(port, "/runs/" + run.id());
        pages.sees(By.cssSelector("#step h2"), "Approve");

        run.approve();

        pages.sees(By.cssSelector("#step h2"), "Flush volumes");
        pages.sees(By.cssSelector("#step .q-commands"), " times");
        pages.seesNoError();
    }

    @Test
    void anAuditorReachesTheOutputOfAFailedCommandInThreeClicks() {
        hosts = new LabHosts(port, "hosts-lab");
        hosts.reset();
        Run run = start(
                "hosts-reboot-host", Map.of("cluster", "hosts-lab", "node", "db-2", "patch", true, "reason", "kernel"));
        run.awaitTask("Task_ApprovePlan");
        hosts.fault("db-2", "patch-fails", Map.of());
        run.approve();
        run.decide("operator", "Task_ResolveFailure", "abandon");
        run.end();
        pages.logIn(port, "auditor", "lab");

        pages.see(By.cssSelector(".q-lately a[href$='" + run.id() + "']")).click();

        pages.reads(By.id("word"), "Abandoned");
        pages.sees(By.cssSelector("#step .q-command[open] .q-err"), "dpkg");
        pages.seesNoError();
    }

    @Test
    void cockpitShowsWhatARunHasSent() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        pages.logIn(port, "auditor", "lab");

        pages.open(port, "/camunda/app/cockpit/default/#/process-instance/" + run.id() + "/runtime");
        pages.see(By.xpath("//a[normalize-space()='Commands']")).click();

        pages.sees(By.cssSelector(".q-commands"), "ovs-m1");
        pages.sees(By.cssSelector(".q-light"), "20 of %d commands of the run".formatted(commands(run)));
        pages.see(By.xpath("//button[normalize-space()='Show older commands']")).click();
        pages.sees(By.cssSelector(".q-light"), "%1$d of %1$d commands of the run".formatted(commands(run)));
        By asked = By.xpath("//details[contains(@class, 'q-command')][.//details]");
        pages.see(asked).findElement(By.tagName("summary")).click();
        pages.sees(asked, "for operator");
        pages.see(asked).findElement(By.cssSelector(".q-more summary")).click();
        pages.sees(asked, "What Quiesce asks of the volumedrivers");
    }

    @Test
    void oneLoginAndOneBarServeAllApplications() {
        By current = By.cssSelector(".q-top [aria-current]");
        pages.open(port, "/camunda/app/admin/default/#/groups");
        pages.see(By.id("user")).sendKeys("admin");
        pages.see(By.id("password")).sendKeys("lab", Keys.ENTER);
        pages.sees(By.tagName("body"), "Auditors: read all runs");

        for (String label : List.of("Cockpit", "Tasklist", "Lab, no real hosts", "Clusters")) {
            pages.see(By.xpath("//header[@class='q-top']//a[.='" + label + "']"))
                    .click();
            pages.reads(current, label);
        }
    }
}
