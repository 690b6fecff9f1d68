package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.OwnProcesses;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** On a laptop, the plans of the two main procedures are read without scrolling or unfolding. */
@Tag(Part.BROWSER)
class ShortPlansIT {

    /** 200, less the sentence on how long the last such run took. */
    private static final int MAX_WORDS = 194;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    private final OurPages pages = new OurPages(browser);

    @Test
    void allStepsStandBesideTheApprovalInFewWords(@TempDir Path directory) throws IOException {
        List<String> settings = List.of(
                "--server.port=0",
                "--spring.datasource.url=jdbc:h2:mem:short-plans",
                "--quiesce.lab-directory=" + directory.resolve("lab"),
                "--quiesce.lab-pace=0.2");
        int port = processes.own(Forked.start(directory, "engine", settings)).awaitPort();
        pages.logIn(port, "approver", "lab");
        pages.onALaptop();
        Map<String, Object> ovs = Map.of("cluster", "ovs-lab", "reason", "new UPS");
        Map<String, Object> vx = Map.of("cluster", "vx-lab", "node", "vx-2", "reason", "new HBA");

        Run shutdown = isShort(port, Run.start(port, "open-vstorage-shutdown", ovs), "Flush 12 volumes");
        Run leave = isShort(port, Run.start(port, "vxvm-clean-leave", vx), "Leave the cluster");
        shutdown.approve();
        leave.approve();
        assertThat(shutdown.end()).isEqualTo("End_EnvironmentIsOff");
        leave.end();
        isShort(port, Run.start(port, "open-vstorage-restart", ovs), "Start 5 virtual machines");
        isShort(port, Run.start(port, "vxvm-rejoin", vx), "Join the cluster");
        pages.seesNoError();
    }

    private Run isShort(int port, Run run, String step) {
        run.awaitTask("Task_ApprovePlan");
        pages.open(port, "/runs/" + run.id());
        pages.sees(By.className("plan-steps"), step);
        WebElement steps = pages.see(By.className("plan-steps"));
        WebElement approval = pages.see(By.className("ask-approval"));
        int warnings = browser.driver().findElements(By.cssSelector(".ask-one .plan-consent")).stream()
                .mapToInt(ShortPlansIT::words)
                .sum();
        int words = words(pages.see(By.className("ask-one"))) - warnings;
        System.out.println(step + ": " + words + " words");

        assertThat(words).as(pages.text(By.className("ask-one"))).isLessThanOrEqualTo(MAX_WORDS);
        assertThat(bottomOf(steps)).isLessThanOrEqualTo(approval.getLocation().getY());
        assertThat(bottomOf(approval)).isLessThanOrEqualTo(768);
        return run;
    }

    private static int words(WebElement part) {
        return part.getText().strip().split("\\s+").length;
    }

    private static int bottomOf(WebElement part) {
        return part.getLocation().getY() + part.getSize().getHeight();
    }
}
