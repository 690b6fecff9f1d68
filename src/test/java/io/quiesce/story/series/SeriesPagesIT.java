package io.quiesce.story.series;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.browser.Axe;
import io.quiesce.scenario.browser.OurPages;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import io.quiesce.web.Queries;
import io.quiesce.web.history.ClusterHistory;
import io.quiesce.web.history.RunQuery;
import io.quiesce.web.history.RunSearch;
import io.quiesce.web.live.RunReader;
import io.quiesce.web.overview.LongestWaits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.springframework.beans.factory.annotation.Autowired;

/** What the pages and routes show of a rolling reboot of two plain hosts. */
@Tag(Part.STORIES)
class SeriesPagesIT extends SeriesStory<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-rolling-reboot";

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @Autowired
    private RunReader reader;

    @Autowired
    private RunSearch search;

    @Autowired
    private ClusterHistory clusterHistory;

    @Autowired
    private LongestWaits waits;

    SeriesPagesIT() {
        super(ScriptedHosts::new);
    }

    private Desk.Answer post(String person, StoryRun run, String route, Map<String, String> body) {
        return new Desk(port, person).post("/runs/%s/%s".formatted(run.id(), route), body);
    }

    private List<String> found(Map<String, String> filter) {
        return search.all(RunQuery.of(filter, ZoneOffset.UTC), 1000);
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).toList();
    }

    @Test
    void thePageHasEachNodeWithItsStageAndKernelAndTheExpectedEnd() {
        StoryRun run = start(RUNBOOK, Map.of("patch", true)).approve();
        StoryRun second = child(run, "db-2");
        run.until("the reboot", () -> hosts.changes("reboot").contains("db-2"));

        JsonNode live = run.page("live");
        JsonNode series = live.path("series");
        assertThat(live.at("/answer/headline").asText()).startsWith("hosts: 1 of 2 nodes done. It ends at about ");
        assertThat(texts(series.path("stages"))).containsExactly("Check", "Stop", "Patch", "Reboot", "Start", "Health");
        assertThat(texts(series.at("/turns/0/marks"))).containsOnly("done");
        assertThat(texts(series.at("/turns/1/marks")))
                .containsExactly("done", "done", "done", "active", "ahead", "ahead");
        assertThat(series.at("/turns/0/nodes/0/before").asText()).contains("6.1.0-27");
        assertThat(series.at("/turns/0/nodes/0/after").asText()).contains("6.1.0-28");
        assertThat(series.at("/turns/1/nodes/0/after").asText()).isEmpty();
        assertThat(series.at("/current/run").asText()).isEqualTo(second.id());
        assertThat(series.at("/current/timeout").isTextual()).isTrue();
        assertThat(texts(series.at("/current/changes"))).containsExactly("Patch hosts", "Reboot hosts");
        assertThat(series.path("decisions")).as("standing approvals").isEmpty();
        assertThat(second.page("live").path("partOf").asText()).isEqualTo(run.id());

        run.endsAt(DONE);
        assertThat(run.page("record.json").at("/run/series/children").findValuesAsText("turn"))
                .containsExactly("db-1", "db-2");
    }

    @Test
    void aSeriesOfTwoNodesIsReadWithAsManyQueriesAsOneOfOne() {
        List<Integer> queries = List.of("db-2", "db-1, db-2").stream()
                .map(nodes -> {
                    StoryRun run = start(RUNBOOK, Map.of("onlyNodes", nodes)).approve();
                    child(run, "db-2");
                    reader.read(run.id(), 0, null);
                    int sent = Queries.sentBy(() -> reader.read(run.id(), 0, null));
                    run.endsAt(DONE);
                    return sent;
                })
                .toList();

        assertThat(queries.get(1)).isPositive().isEqualTo(queries.get(0));
    }

    @Test
    void listsShowASeriesOnceAndASearchFindsItsChildren() {
        StoryRun run = start(RUNBOOK).approve();
        StoryRun child = child(run, "db-2");

        assertThat(found(Map.of("state", "running", "kind", "maintenance"))).containsExactly(run.id());
        assertThat(new String(new Desk(port, "admin").file("/runs.csv"), StandardCharsets.UTF_8))
                .contains(run.id())
                .doesNotContain(child.id());
        run.endsAt(DONE);
        time.indexCommands();

        assertThat(found(Map.of("changed", "yes"))).contains(run.id()).doesNotContain(child.id());
        assertThat(found(Map.of("node", "db-2"))).contains(child.id());
        assertThat(found(Map.of("kind", "all"))).contains(run.id(), child.id());
        assertThat(search.recentlyEndedIds(5)).contains(run.id()).doesNotContain(child.id());
        assertThat(clusterHistory.endedRuns("hosts", 5).get("hosts"))
                .contains(run.id())
                .doesNotContain(child.id());
    }

    @Test
    void theQuestionOfAChildIsAnsweredOnThePageOfItsSeries() {
        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun run = start(RUNBOOK).approve();
        StoryRun child = child(run, "db-1");
        child.failsAt("Task_RebootHosts");

        JsonNode question = run.page("questions").path(0);
        assertThat(question.path("run").asText()).isEqualTo(child.id());
        assertThat(run.page("live").at("/answer/tone").asText()).isEqualTo("waits");
        assertThat(waits.askingRunIds()).contains(run.id());
        String route = "questions/" + question.path("task").asText();
        Map<String, String> abandon = Map.of("decision", "abandon", "comment", "the BMC is dead");
        assertThat(post("auditor", run, route, abandon).status()).isEqualTo(403);
        assertThat(post("approver", run, route, abandon).status()).isEqualTo(200);

        run.failsAt("Task_RunSeries", "db-1");
        JsonNode series = run.page("live").path("series");
        assertThat(series.at("/turns/0/problem").asText())
                .isEqualTo("Reboot was abandoned, 1 change is still in effect");
        assertThat(series.path("decisions").findValuesAsText("comment")).containsExactly("the BMC is dead");
        assertThat(found(Map.of("person", "approver"))).contains(run.id()).doesNotContain(child.id());
    }

    @Test
    void onlyOperatorsSteerASeriesAndWrongRequestsAreRefused() {
        StoryRun run = start(RUNBOOK);
        run.asks("Task_ApprovePlan");
        assertThat(post("operator", run, "pause", Map.of()).status()).isEqualTo(409);
        child(run.approve(), "db-1");
        Map<String, String> skip = Map.of("node", "db-2", "reason", "its disk is failing");

        assertThat(List.of("pause", "resume", "skip", "requeue"))
                .allSatisfy(route ->
                        assertThat(post("approver", run, route, skip).status()).isEqualTo(403));
        assertThat(new Desk(port, "operator").post("/runs/none/pause", null).status())
                .isEqualTo(404);
        assertThat(post("operator", run, "skip", Map.of("node", "db-2")).status())
                .isEqualTo(400);
        assertThat(post("operator", run, "requeue", Map.of()).status()).isEqualTo(400);
        assertThat(post("operator", run, "skip", Map.of("node", "db-1", "reason", "at work"))
                        .status())
                .isEqualTo(409);
        assertThat(post("operator", run, "requeue", Map.of("node", "db-9")).message())
                .contains("db-9", "db-1, db-2");
        assertThat(run.decisions()).containsExactly("operator approve");
    }

    @Test
    void onlyTheLatestSeriesOffersTheNodesThatItLeft() {
        StoryRun run = start(RUNBOOK, Map.of("patch", true)).approve();
        child(run, "db-1");
        assertThat(post("operator", run, "skip", Map.of("node", "db-2", "reason", "later"))
                        .ok())
                .isTrue();
        assertThat(post("operator", run, "remaining", Map.of()).status()).isEqualTo(409);
        run.endsAt(LEFT);

        assertThat(run.page("live").path("cluster").findValuesAsText("action"))
                .contains("/runs/%s/remaining".formatted(run.id()));
        assertThat(post("approver", run, "remaining", Map.of()).status()).isEqualTo(403);
        assertThat(post("operator", run, "remaining", Map.of()).status()).isEqualTo(302);
        String id = found(Map.of("state", "running", "runbook", RUNBOOK)).get(0);
        new StoryRun(new Run(port, id), port, time, jdbc).approve().endsAt(DONE);

        assertThat(hosts.changes("patch")).containsExactly("db-1", "db-2");
        assertThat(post("operator", run, "remaining", Map.of()).status()).isEqualTo(409);
    }

    @Tag(Part.BROWSER)
    @Test
    void anOperatorSteersASeriesByKeyboard(@TempDir Path folder) throws IOException {
        OurPages pages = new OurPages(browser);
        pages.logIn(port, "operator", "lab");
        pages.open(port, "/start/%s?cluster=hosts".formatted(RUNBOOK));
        pages.see(By.cssSelector("#more-options summary")).click();
        pages.see(By.name("pauseAfterFirst"));
        StoryRun run = start(RUNBOOK);
        run.asks("Task_ApprovePlan");
        pages.open(port, "/runs/" + run.id());
        pages.sees(By.className("plan-turns"), "db-2");
        Axe.findsNothingSerious(browser.driver());

        child(run.approve(), "db-1");
        pages.open(port, "/runs/" + run.id());
        pages.focus(By.cssSelector("[aria-label='Skip db-2']"));
        pages.press(Keys.ENTER);
        pages.see(By.id("skip-reason")).sendKeys("<b>later</b>", Keys.TAB, Keys.TAB, Keys.ENTER);
        pages.sees(By.id("turns"), "Skipped by operator");
        assertThat(pages.focused().getDomAttribute("aria-label")).isEqualTo("Requeue db-2");
        Axe.findsNothingSerious(browser.driver());
        pages.press(Keys.ENTER);
        pages.reads(By.id("pause"), "Pause after db-1");
        pages.see(By.id("pause")).sendKeys(Keys.ENTER);
        pages.reads(By.id("pause"), "Do not pause");
        pages.onASmallScreen();
        pages.fitOnASmallScreen();
        Axe.findsNothingSerious(browser.driver());
        pages.press(Keys.ENTER);
        pages.reads(By.id("pause"), "Pause after db-1");
        pages.openTab("decisions");
        pages.sees(By.id("decisions"), "db-2: <b>later</b>");
        pages.openTab("progress");
        pages.see(By.linkText("Steps and output")).click();
        pages.see(By.linkText("a series"));

        run.endsAt(DONE);
        assertThat(run.decisions()).endsWith("operator skip", "operator requeue", "operator pause", "operator resume");
        pages.openRecord(port, new Run(port, run.id()), folder);
        pages.sees(By.id("turns"), children(run, false).get(1).id().substring(0, 8));
        pages.seesNoError();
    }
}
