package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Session;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.browser.OurPages;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** A patch is watched on one engine while another runs it and is killed. */
@Tag(Part.CRASH)
class LiveOutputIT {

    private static final int PACKAGES = 75;
    private static final By OUTPUT = By.cssSelector("#step .q-command.q-underway[open] .q-out");

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);

    @Test
    void thePatchIsOneEntryWithEveryLineOnce(@TempDir Path folder) throws Exception {
        try (SharedDatabase shared = new SharedDatabase(folder)) {
            Map<String, Forked> engines = Map.of("east", shared.engine("east"), "west", shared.engine("west"));
            int east = engines.get("east").awaitPort();
            int west = engines.get("west").awaitPort();
            LabHosts hosts = shared.hosts().of("hosts-lab");
            hosts.fault("db-1", "long-patch", Map.of("packages", PACKAGES));
            Map<String, Object> values =
                    Map.of("cluster", "hosts-lab", "node", "db-1", "patch", true, "reason", "kernel");
            Run run = Run.start(east, "hosts-reboot-host", values);
            String id = run.id();
            run.approve();
            String owner = shared.awaitOwner("Task_PatchHosts");
            int other = owner.equals("east") ? west : east;
            CompletableFuture<Session> followed = CompletableFuture.supplyAsync(() -> logs(other, id, "--follow"));

            pages.logIn(other, "operator", "lab");
            pages.open(other, "/runs/" + id);
            pages.sees(OUTPUT, "Unpacking package-");
            engines.get(owner).kill();
            pages.sees(OUTPUT, "Unpacking package-" + (PACKAGES - 20));
            followInTasklist(other, id);
            pages.sees(By.cssSelector("#followed-run .q-command[open] .q-out"), "Unpacking package-" + (PACKAGES - 5));

            assertThat(new Run(other, id, "hosts-lab/db-1").end()).isEqualTo("End_HostIsBack");
            Desk auditor = new Desk(other, "auditor");
            List<JsonNode> patches =
                    auditor
                            .get("/runs/%s/record.json".formatted(id))
                            .body()
                            .path("commands")
                            .findParents("name")
                            .stream()
                            .filter(command -> command.path("name").asText().equals("Patch the host"))
                            .toList();
            assertThat(patches).singleElement().satisfies(patch -> {
                assertThat(patch.path("exit").asInt(-1)).isZero();
                assertThat(patch.findValuesAsText("cause")).containsExactly("engine");
                assertEveryLineOnce(patch.at("/out/text").asText(), "");
            });
            assertThat(hosts.objectsOf("upgrade repeated")).isEmpty();
            assertEveryLineOnce(followed.get().out(), "db-1 | ");
            String exported = new String(auditor.file("/runs/%s/log.txt".formatted(id)), StandardCharsets.UTF_8);
            assertThat(exported).contains(logs(other, id, "--node=db-1").out(), "Patch the host: exit 0");
        }
    }

    /** Opens the pane that Tasklist shows after an answer. */
    private void followInTasklist(int port, String runId) {
        pages.open(port, "/camunda/app/tasklist/default/");
        pages.see(By.className("no-task"));
        browser.driver()
                .executeScript(
                        "import('/camunda/app/tasklist/scripts/after/follow.js').then(pane => pane.followRun(arguments[0]))",
                        runId);
    }

    private static Session logs(int port, String runId, String option) {
        Map<String, String> request = Map.of(
                "name",
                UUID.randomUUID().toString(),
                "until",
                LocalDate.now().plusDays(1).toString());
        String token = new Desk(port, "auditor")
                .post("/api/v1/tokens", request)
                .body()
                .path("secret")
                .asText();
        Map<String, String> environment = Map.of("QUIESCE_SERVER", "http://127.0.0.1:" + port, "QUIESCE_TOKEN", token);
        return Session.of(environment, "", false, "logs", runId, option);
    }

    private static void assertEveryLineOnce(String text, String prefix) {
        assertThat(text.lines().filter(line -> line.contains("Unpacking")))
                .containsExactlyElementsOf(IntStream.rangeClosed(1, PACKAGES)
                        .mapToObj(number -> prefix + "Unpacking package-" + number + " ...")
                        .toList());
    }
}
