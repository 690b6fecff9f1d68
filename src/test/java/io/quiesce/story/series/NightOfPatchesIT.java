package io.quiesce.story.series;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.run.series.TurnState;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.browser.Axe;
import io.quiesce.scenario.browser.OurPages;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.steps.StepTries;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** The patch of db-1 fails in a rolling reboot of two hosts: its question, and what is read the morning after. */
@Tag(Part.STORIES)
class NightOfPatchesIT extends SeriesStory<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-rolling-reboot";
    private static final String PATCH = "Task_PatchHosts";
    private static final String CAUSE = "No space left on device";
    private static final String COMMENT = "the disk is <b>full</b>";

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    NightOfPatchesIT() {
        super(ScriptedHosts::new);
    }

    private StoryRun untilThePatchFails() {
        hosts.on(
                "install-updates",
                (node, line) -> node.equals("db-1") ? ScriptedCluster.exits(100, CAUSE) : StepTries.SUCCEEDED);
        StoryRun run = start(RUNBOOK, Map.of("patch", true, "notAfter", "2999-01-01 05:30"))
                .approve();
        child(run, "db-1").failsAt(PATCH);
        return run;
    }

    private Desk.Answer answer(String person, StoryRun run, String decision, Map<String, String> fields) {
        String task = run.page("questions").at("/0/task").asText();
        return new Desk(port, person)
                .post(
                        "/api/v1/runs/%s/questions/%s".formatted(run.id(), task),
                        new HashMap<>(Map.of("decision", decision, "comment", COMMENT, "fields", fields)));
    }

    private StoryRun night(String series) {
        StoryRun run = untilThePatchFails();
        assertThat(answer("operator", run, "skip", Map.of("series", series)).status())
                .isEqualTo(200);
        run.endsAt(LEFT);
        return run;
    }

    private String download(StoryRun run, String file) {
        return new String(
                new Desk(port, "auditor").file("/runs/%s/%s".formatted(run.id(), file)), StandardCharsets.UTF_8);
    }

    @Test
    void aSkipThatStopsEndsTheSeriesWithoutASecondQuestion() {
        StoryRun run = night("stop");

        assertThat(states(run)).containsExactly(TurnState.FAILED, TurnState.WAITING);
        assertThat(run.decisions()).containsExactly("operator approve", "operator stop");
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aSkipThatContinuesGoesOnWithoutASecondQuestion() {
        StoryRun run = night("continue");

        assertThat(states(run)).containsExactly(TurnState.SKIPPED, TurnState.DONE);
        assertThat(hosts.changes("reboot")).containsExactly("db-2");
    }

    @Test
    void afterAPlainSkipTheSeriesAsksAsBefore() {
        StoryRun run = untilThePatchFails();

        assertThat(answer("operator", run, "skip", Map.of()).status()).isEqualTo(200);

        run.failsAt("Task_RunSeries", "db-1");
        assertThat(run.page("questions").at("/0/skipField").isNull()).isTrue();
    }

    @Test
    void theSeriesAsksIfMoreGoesWrongAfterTheSkip() {
        StoryRun run = untilThePatchFails();
        StoryRun child = child(run, "db-1");
        hosts.on("ledger start", (node, line) -> ScriptedCluster.exits(1, "it does not start"));

        answer("operator", run, "skip", Map.of("series", "continue"));
        child.asks("Task_ResolveFailure").answer("skip");

        run.failsAt("Task_RunSeries", "db-1");
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aWrongChoiceAboutTheSeriesAnswersNothing() {
        StoryRun run = untilThePatchFails();
        assertThat(run.page("questions").at("/0/skipField/initial").asText()).isEqualTo("stop");

        assertThat(answer("operator", run, "skip", Map.of("series", "maybe")).message())
                .contains("maybe", "stop, continue");
        assertThat(answer("operator", run, "retry", Map.of("series", "continue"))
                        .message())
                .contains("only with the decision 'skip'");
        assertThat(answer("approver", run, "skip", Map.of("series", "continue")).ok())
                .isFalse();

        child(run, "db-1").failsAt(PATCH);
        assertThat(run.decisions()).containsExactly("operator approve");
    }

    @Test
    void theFailureIsInTheHeadAndEachButtonKeepsThePatch() {
        StoryRun run = night("continue");

        JsonNode live = run.page("live");
        assertThat(live.at("/failure/headline").asText()).isEqualTo("“Patch hosts” has failed on db-1");
        assertThat(live.at("/failure/cause").asText()).contains(CAUSE);
        assertThat(live.at("/cluster/button/label").asText()).isEqualTo("Continue with db-1");
        assertThat(live.at("/cluster/others").findValuesAsText("label")).containsExactly("Run again");
        assertThat(live.at("/cluster/openChanges/0/repair/action").asText())
                .isEqualTo("/runs/%s/again", live.at("/failure/run").asText());
    }

    @Test
    void oneFileHasTheWholeNight() {
        StoryRun run = night("continue");

        assertThat(download(run, "log.txt"))
                .containsSubsequence(
                        "started the run",
                        "db-1  Patch the host",
                        CAUSE,
                        "db-1  operator chose Skip at “Resolve failure”: " + COMMENT,
                        "operator chose to go on",
                        "db-2  Reboot the host",
                        "The run ended");
        JsonNode record = run.page("record.json");
        List<JsonNode> children = record.path("children").valueStream().toList();
        assertThat(record.path("commands").findValuesAsText("step")).containsOnly("Task_PlanSeries");
        assertThat(children)
                .extracting(child -> child.path("turn").asText())
                .containsExactly("db-1", "db-1", "db-2", "db-2");
        assertThat(children.get(1).toString()).contains(CAUSE, COMMENT);
        assertThat(children.stream()
                        .mapToInt(child -> child.path("commands").size())
                        .sum())
                .isEqualTo(run.page("live").at("/series/commandCount").asInt())
                .isEqualTo(run.page("commands?turn=").path("count").asInt()
                        - record.path("commands").size());
    }

    @Test
    void aSeriesServesTheOutputOfItsOwnChildrenAlone() {
        StoryRun run = night("stop");
        StoryRun other = start(RUNBOOK);

        JsonNode failed = run.page("commands?turn=db-1&changed=yes&how=errors").at("/commands/0");
        String output =
                "commands/%s/%s".formatted(failed.path("no"), failed.path("err").isNull() ? "out" : "err");

        assertThat(download(run, output)).contains(CAUSE);
        assertThat(other.statusOf(output)).isEqualTo(404);
        assertThat(run.page("commands?turn=db-2&changed=yes").path("commands")).isEmpty();
        assertThat(run.page("commands?changed=yes").path("commands"))
                .as("without a turn")
                .isEmpty();
    }

    @Test
    void aPlanSaysHowLongTheLastRunWithTheSameOptionsTook() {
        Map<String, Object> values = Map.of("onlyNodes", "db-2", "pauseBetween", "7 seconds");
        StoryRun first = start(RUNBOOK, values);
        first.asks("Task_ApprovePlan");
        assertThat(first.page("live").at("/plan/lastTime").asText()).isEmpty();
        first.approve().endsAt(DONE);

        StoryRun second = start(RUNBOOK, values);
        second.asks("Task_ApprovePlan");

        String sentence = second.page("live").at("/plan/lastTime").asText();
        assertThat(sentence).startsWith("Last time, this took ");
        assertThat(new Desk(port, "auditor")
                        .get("/api/v1/runs/%s/plan".formatted(second.id()))
                        .body()
                        .path("notes"))
                .extracting(JsonNode::asText)
                .contains(sentence);
    }

    @Tag(Part.BROWSER)
    @Test
    void anAuditorFindsTheCauseInTwoClicksAndTheNightInThree(@TempDir Path folder) throws IOException {
        StoryRun run = night("continue");
        OurPages pages = new OurPages(browser);
        pages.logIn(port, "auditor", "lab");
        pages.onALaptop();
        pages.open(port, "/");

        pages.see(By.cssSelector("a[href$='/runs/%s']".formatted(run.id()))).click();
        pages.sees(By.id("state"), "“Patch hosts” has failed on db-1");
        pages.sees(By.id("attention"), CAUSE);
        assertThat(pages.see(By.id("views")).getLocation().getY()).isLessThanOrEqualTo(768 / 3);
        Axe.findsNothingSerious(browser.driver());
        pages.see(By.cssSelector("#export summary")).click();
        pages.see(By.cssSelector("#export a[href$='/log.txt']"));
        pages.see(By.linkText("Show its output.")).click();
        pages.sees(By.cssSelector("#step .q-change[open]"), CAUSE);
        assertThat(pages.text(By.id("steps"))).doesNotContain("Recheck plan", "Check for skipped");
        assertThat(pages.text(By.cssSelector(".q-checks-of-step"))).matches("\\d+ checks");

        pages.open(port, "/runs/" + run.id());
        pages.see(By.cssSelector("[aria-label='Reboot on db-2: done']")).click();
        pages.sees(By.cssSelector("#step .q-change[open]"), "shutdown -r now");

        pages.openRecord(port, new Run(port, run.id()), folder);
        pages.openTab("commands");
        pages.see(By.name("text")).sendKeys(CAUSE);
        pages.reads(By.id("command-count"), "1");
        pages.seesNoError();
    }

    @Tag(Part.BROWSER)
    @Test
    void anOperatorAnswersOnceAndRunsTheNightAgain() {
        StoryRun run = untilThePatchFails();
        OurPages pages = new OurPages(browser);
        pages.logIn(port, "operator", "lab");
        pages.open(port, "/runs/" + run.id());

        pages.see(By.cssSelector("[data-choice=skip] button")).click();
        assertThat(pages.text(By.className("ask-choices"))).doesNotContain("Kill");
        pages.see(By.cssSelector(".ask-asked textarea")).sendKeys(COMMENT);
        pages.see(By.cssSelector(".ask-asked [type=submit]")).click();
        pages.sees(By.className("ask-said"), "recorded");
        run.endsAt(LEFT);
        assertThat(run.decisions()).endsWith("operator stop");

        pages.open(port, "/runbooks");
        pages.see(By.id("filter")).sendKeys("linux rolling");
        pages.waitUntil(any -> !pages.text(By.tagName("tbody")).contains("hosts-shutdown"));
        pages.see(By.linkText("Done, with warnings")).click();
        pages.sees(By.id("next"), "Continue with the 2 nodes left");
        pages.see(By.cssSelector("#others button")).click();
        assertThat(pages.see(By.name("patch")).isSelected()).isTrue();
        pages.see(By.cssSelector("#more-options:not([open]) summary")).click();
        assertThat(pages.see(By.name("notAfter")).getDomProperty("value")).isEmpty();
        pages.seesNoError();
    }
}
