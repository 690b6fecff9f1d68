package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.api.Routes;
import io.quiesce.runbooks.Modeler;
import io.quiesce.scenario.Desk;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.openqa.selenium.By;

/** The way of the lab's {@code editor} from the front page to the plan of an edited runbook. */
record EditorTour(OurPages pages, int port, Path downloads) {

    static final String RUNBOOK = "open-vstorage-shutdown";
    static final String STEP = "Sync the file systems";
    private static final By MAIN = By.tagName("main");

    /** Logs in, and returns the files that two clicks from the front page download. */
    Map<String, String> downloadInTwoClicks() throws IOException {
        pages.browser()
                .driver()
                .executeCdpCommand(
                        "Browser.setDownloadBehavior",
                        Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        pages.logIn(port, "editor", "lab");
        pages.open(port, "/");

        pages.see(By.linkText("Runbooks")).click();
        pages.see(By.cssSelector("[data-runbook='%s'] a[download]".formatted(RUNBOOK)))
                .click();

        Path zip = downloads.resolve(RUNBOOK + "-v1.zip");
        pages.waitUntil(page -> zip.toFile().length() > 0);
        Map<String, String> files = Modeler.unzip(Files.readAllBytes(zip));
        String template = ".camunda/element-templates/1-shared.json";
        assertThat(files.get(template)).isEqualTo(Files.readString(Path.of(template)));
        return files;
    }

    void deployOneEditedFile(Map<String, String> download) {
        String file = RUNBOOK + ".bpmn";
        String edited = Modeler.addCommand(download.get(file), "Call_StopVirtualMachines", STEP, "sync");

        HttpResponse<String> answer = new Modeler(port, "editor", "lab").deploy(RUNBOOK, Map.of(file, edited));

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    void seeTheStepInAPlan() {
        pages.open(port, "/runbooks/" + RUNBOOK);
        pages.sees(MAIN, "Added to %s: %s".formatted(RUNBOOK, STEP));
        pages.see(By.linkText("Plan-only run on ovs-lab…")).click();
        pages.see(By.name("reason")).sendKeys("Try the new step");
        pages.see(By.xpath("//button[.='Make plan']")).click();
        pages.waitUntil(page -> page.getCurrentUrl().contains("/runs/"));
        String run = URI.create(pages.browser().driver().getCurrentUrl()).getPath();
        Desk editor = new Desk(port, "editor");
        pages.waitUntil(
                page -> editor.get(Routes.ROOT + run).body().path("settled").asBoolean());

        pages.sees(MAIN, STEP);
        assertThat(editor.get(Routes.ROOT + run + "/plan").body().path("steps"))
                .anySatisfy(step -> assertThat(step.path("what").asText()).isEqualTo("[added] " + STEP + ": sync"));
    }
}
