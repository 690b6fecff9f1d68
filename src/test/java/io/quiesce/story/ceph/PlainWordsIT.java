package io.quiesce.story.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.automation.status.StatesDuringRuns;
import io.quiesce.scenario.Desk;
import io.quiesce.story.StatusStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;

/** What the pages say about Ceph, where a tired operator once read it wrong. */
@Tag(Part.STORIES)
class PlainWordsIT extends StatusStory<ScriptedCeph> {

    @LocalServerPort
    private int port;

    @Autowired
    private StatesDuringRuns duringRuns;

    PlainWordsIT() {
        super(ScriptedCeph::new);
    }

    private String frontPage() {
        return new String(new Desk(port, "operator").file("/"), StandardCharsets.UTF_8);
    }

    @Test
    void aClusterThatWasShutDownIsOffAndItsRestartHasNoErrorsAndNoExpressions() {
        StoryRun shutdown = start("ceph-shutdown").approve();
        shutdown.endsAt("End_ClusterIsOff");

        assertThat(after(shutdown).shutDown()).isTrue();
        assertThat(shutdown.page("live").at("/answer/headline").asText()).isEqualTo("ceph is off, as planned.");
        assertThat(frontPage()).contains("Off, as planned").doesNotContain("ceph is down");

        JsonNode plan = start("ceph-restart").asks("Task_ApprovePlan").shows("planView");

        assertThat(plan.path("findings").findValuesAsText("code"))
                .contains("host.shut-down")
                .doesNotContain("host.no-answer");
        assertThat(plan.path("steps").toString())
                .contains("Quiesce has no record of doing that")
                .doesNotContain("${");
    }

    @Test
    void thePlanAndTheRecordNameTheSameCommand() {
        StoryRun shutdown = start("ceph-shutdown");
        String steps = shutdown.asks("Task_ApprovePlan")
                .shows("planView")
                .path("steps")
                .toString();

        shutdown.approve().endsAt("End_ClusterIsOff");

        assertThat(steps).contains("shutdown -h now");
        assertThat(shutdown.page("record.json").findValuesAsText("line"))
                .filteredOn(line -> line.contains("shutdown -h"))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("# runs: shutdown -h now\n"));
    }

    @Test
    void aClusterThatHasLostItsPowerIsAnOutage() {
        hosts.nodes().forEach(hosts::cutPower);

        assertThat(checkNow().shutDown()).isFalse();
        assertThat(frontPage()).contains("ceph is down");
    }

    @Test
    void aQuestionSaysHowTheClusterIsAndWhatIsChanged() {
        hosts.fault("ce-4", Fault.BOOT_UNFINISHED);
        StoryRun run = start("ceph-reboot-host", Map.of("node", "ce-4")).approve();
        run.failsAt("Task_RebootHosts");
        time.pass(Duration.ofSeconds(1));

        duringRuns.requestWhatIsDue();
        settle();
        duringRuns.requestWhatIsDue();

        assertThat(status.isBeingChecked("ceph"))
                .as("one state for one question")
                .isFalse();
        JsonNode question = run.page("questions").get(0);
        assertThat(question.path("title").asText()).endsWith("ce-4 has not come up");
        assertThat(question.path("parts").toString())
                .contains(
                        "Check the console",
                        "ceph is healthy",
                        "on ce-4, Ceph daemons are stopped",
                        "on ce-4, noout is set");
    }

    @Test
    void theShortIdOfAPageFindsItsRun() {
        StoryRun run = start("ceph-shutdown");

        JsonNode found = new Desk(port, "operator")
                .get("/api/v1/runs/" + run.id().substring(0, 8))
                .body();

        assertThat(found.at("/run/id").asText()).isEqualTo(run.id());
    }
}
