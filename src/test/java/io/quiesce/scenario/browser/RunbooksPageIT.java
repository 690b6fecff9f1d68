package io.quiesce.scenario.browser;

import io.quiesce.scenario.OwnProcesses;
import io.quiesce.scenario.engines.Forked;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** An editor's pages. {@link PackageInBrowserIT} makes the same tour on the package. */
@Tag(Part.BROWSER)
class RunbooksPageIT {

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @RegisterExtension
    final OwnProcesses processes = new OwnProcesses();

    private final OurPages pages = new OurPages(browser);

    @Test
    void anEditorDownloadsInTwoClicksAndPlansTheEdit(@TempDir Path directory) throws IOException {
        List<String> settings = List.of(
                "--server.port=0",
                "--spring.datasource.url=jdbc:h2:mem:runbooks-page",
                "--quiesce.lab-directory=" + directory.resolve("lab"),
                "--quiesce.lab-pace=0.2");
        int port = processes.own(Forked.start(directory, "engine", settings)).awaitPort();
        EditorTour tour = new EditorTour(pages, port, directory);

        tour.deployOneEditedFile(tour.downloadInTwoClicks());
        tour.seeTheStepInAPlan();

        pages.open(port, "/runbooks/" + EditorTour.RUNBOOK);
        pages.sees(By.id("versions"), "by editor");
        pages.see(By.cssSelector("[data-element-id=Call_Added]"));
        pages.see(By.cssSelector("[data-element-id=Call_PowerOffMasters]")).click();
        pages.see(By.cssSelector("svg[data-element-id=power-off-nodes]"));
        pages.onASmallScreen();
        for (String path : List.of("/runbooks/" + EditorTour.RUNBOOK, "/runbooks")) {
            pages.open(port, path);
            pages.fitOnASmallScreen();
            Axe.findsNothingSerious(browser.driver());
        }
        pages.seesNoError();
    }
}
