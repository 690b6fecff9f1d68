package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.OwnProcesses;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** The package lays its libraries out differently from the jar, on which all other browser tests run. */
@Tag(Part.PACKAGE)
class PackageInBrowserIT {

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    @TempDir
    Path root;

    private UnpackedPackage unpacked;

    @BeforeEach
    void unpack() throws IOException, InterruptedException {
        unpacked = UnpackedPackage.in(root);
    }

    @Test
    void anOperatorStartsAndAnswersARunOnTheService() throws IOException {
        int labPort = processes
                .own(unpacked.startCommand("lab", "--directory=lab", "--port=0", "--pace=0.2"))
                .awaitPort();
        Files.copy(root.resolve("lab/inventory.yml"), root.resolve("etc/quiesce/inventory.yml"));
        Path settings = root.resolve("etc/quiesce/application.yml");
        Files.writeString(
                settings, Files.readString(settings).replace("port: 8080", "port: 0") + "quiesce.lab: true\n");
        int port = processes.own(unpacked.startService()).awaitPort();
        Tasklist tasklist = new Tasklist(browser.driver(), port);

        tasklist.logIn("operator", "lab");
        tasklist.openStartForm("open-vstorage-stop-server", "ovs-lab");
        tasklist.select("Node", "ovs-e1");
        startAndApprove(tasklist);
        tasklist.follows("Node is off");

        assertThat(new LabHosts(labPort, "ovs-lab").off()).containsExactly("ovs-e1");
        assertCockpitAndAdminLoad(tasklist, port);
    }

    @Test
    void theTasklistTutorialWorksOnTheCommand() throws IOException {
        int port = processes
                .own(unpacked.startCommand("--server.port=0", "--quiesce.lab-pace=0.2"))
                .awaitPort();
        Tasklist tasklist = new Tasklist(browser.driver(), port);
        tasklist.logIn("operator", "lab");

        shutDownUnflushedAndRestart(tasklist, new LabHosts(port, "ovs-lab"));
        leaveAndRejoin(tasklist, new LabHosts(port, "vx-lab"));

        tasklist.logOut();
        OurPages pages = new OurPages(browser);
        pages.logIn(port, "auditor", "lab");
        pages.open(port, "/audit?text=CHG-2041&forced=yes");
        pages.sees(By.className("q-log"), "The electricians cannot wait");
        assertCockpitAndAdminLoad(tasklist, port);
    }

    @Test
    void oneEditedFileGoesFromTheDownloadToAPlan(@TempDir Path downloads) throws IOException {
        int port = processes
                .own(unpacked.startCommand("--server.port=0", "--quiesce.lab-pace=0.2"))
                .awaitPort();
        EditorTour tour = new EditorTour(new OurPages(browser), port, downloads);

        tour.deployOneEditedFile(tour.downloadInTwoClicks());

        tour.seeTheStepInAPlan();
    }

    private void shutDownUnflushedAndRestart(Tasklist tasklist, LabHosts hosts) {
        hosts.fault("ovs-e1", "frozen-flush", Map.of());
        tasklist.searchRunbook("vStorage", "Open vStorage: shut down environment");
        tasklist.select("Cluster", "ovs-lab");
        startAndApprove(tasklist);
        tasklist.answer("Decide on long flush", "Power off unflushed");
        tasklist.giveReason("The electricians cannot wait");
        tasklist.opensWithAnswersInSight("Confirm force");
        switchTo("approver", tasklist);
        tasklist.open("Confirm force");
        tasklist.choose("Confirm");
        tasklist.fill("Comment", "Agreed");
        tasklist.complete();
        tasklist.follows("ovs-e1 may hold data");
        tasklist.follows("Restart ovs-lab");
        assertThat(hosts.off()).contains("ovs-e1", "ovs-m1");

        hosts.fix("ovs-e1", "frozen-flush");
        switchTo("operator", tasklist);
        tasklist.searchRunbook("vStorage", "Open vStorage: restart environment");
        tasklist.select("Cluster", "ovs-lab");
        startAndApprove(tasklist);
        tasklist.follows("Environment is back");
        assertThat(hosts.off()).isEmpty();
    }

    private void leaveAndRejoin(Tasklist tasklist, LabHosts hosts) {
        hosts.fault("vx-2", "process-holder", Map.of());
        startOnVeritas(tasklist, "Veritas: clean leave of a node");
        tasklist.opensWithAnswersInSight("Decide on long drain");
        hosts.fix("vx-2", "process-holder");
        tasklist.follows("Node has left cleanly");
        assertThat(tasklist.warning()).contains("close its GAB ports");

        startOnVeritas(tasklist, "Veritas: bring a node back");
        tasklist.follows("Node is back");
        assertThat(browser.driver().findElements(By.className("q-caution"))).isEmpty();
    }

    private void startOnVeritas(Tasklist tasklist, String runbook) {
        tasklist.searchRunbook("Veritas", runbook);
        tasklist.select("Cluster", "vx-lab");
        tasklist.select("Node", "vx-2");
        startAndApprove(tasklist);
    }

    private void startAndApprove(Tasklist tasklist) {
        tasklist.fill("Reason", "CHG-2041: new UPS");
        tasklist.start();
        tasklist.opensWithAnswersInSight("Approve plan");
        tasklist.tickWarnings();
        tasklist.press("Approve and start now");
    }

    private static void switchTo(String person, Tasklist tasklist) {
        tasklist.logOut();
        tasklist.logIn(person, "lab");
    }

    private void assertCockpitAndAdminLoad(Tasklist tasklist, int port) {
        switchTo("admin", tasklist);
        Map.of("cockpit", "Running Process Instances", "admin", "Create New User")
                .forEach((app, text) -> {
                    browser.driver().get("http://127.0.0.1:%d/camunda/app/%s/default/".formatted(port, app));
                    new WaitAcrossPages(browser.driver(), Duration.ofSeconds(60))
                            .until(page -> page.findElement(By.tagName("body"))
                                    .getText()
                                    .contains(text));
                });
    }
}
