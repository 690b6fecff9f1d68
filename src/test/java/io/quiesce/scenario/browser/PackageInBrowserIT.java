package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.Part;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.OwnProcesses;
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
        tasklist.fill("Reason", "New fan");
        tasklist.start();
        tasklist.answer("Approve plan", "Approve");
        tasklist.follows("Node is off");

        assertThat(new LabHosts(labPort, "ovs-lab").off()).containsExactly("ovs-e1");
        assertCockpitAndAdminLoad(tasklist, port);
    }

    private void assertCockpitAndAdminLoad(Tasklist tasklist, int port) {
        tasklist.logOut();
        tasklist.logIn("admin", "lab");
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
