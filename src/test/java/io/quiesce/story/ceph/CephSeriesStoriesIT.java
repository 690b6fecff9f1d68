package io.quiesce.story.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.steps.children.SeriesCode;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rolling reboot of Ceph. The hosts ce-1 and ce-4 share a rack. */
@Tag(Part.STORIES)
class CephSeriesStoriesIT extends SeriesStory<ScriptedCeph> {

    private static final String RUNBOOK = "ceph-rolling-reboot";

    CephSeriesStoriesIT() {
        super(ScriptedCeph::new);
    }

    private void activeManagerIsOn(String node) {
        hosts.answer("list-last", 0, "The active manager is on %s.%nnode: %s: active MGR".formatted(node, node));
    }

    @Test
    void theActiveManagerGoesLastAndTheClientStaysOn() {
        activeManagerIsOn("ce-2");
        StoryRun run = start(RUNBOOK);

        assertThat(run.asks("Task_ApprovePlan").shows("planView").path("steps").findValuesAsText("node"))
                .as("each step is listed once")
                .contains("each node")
                .noneMatch(place -> place.contains("only"));
        run.approve().endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("ce-1", "ce-3", "ce-4", "ce-2");
    }

    @Test
    void thePlanNamesAHostThatNoRoleSelects() {
        hosts.answer("check-roles --reboot", 1, "fs-1 runs mds, and is not rebooted.\nobject: fs-1");

        assertThat(start(RUNBOOK).asks("Task_ApprovePlan").shows("planView").toString())
                .contains("fs-1 runs mds");
    }

    @Test
    void theHostsOfARackGoTogether() {
        activeManagerIsOn("ce-1");
        StoryRun run = start(RUNBOOK, Map.of("batchBy", "rack", "onlyNodes", "ce-1, ce-2, ce-4"))
                .approve();
        child(run, "rack b");
        assertThat(series(run).turns()).extracting(TurnProgress::name).containsExactly("rack b", "rack a");

        run.endsAt(DONE);

        assertThat(hosts.changes("reboot")).startsWith("ce-2").containsExactlyInAnyOrder("ce-1", "ce-2", "ce-4");
        assertThat(children(run, false)).hasSize(2);
    }

    @Test
    void aSeriesIsRejectedAbortedSkippedOrAbandoned() {
        StoryRun rejected = start(RUNBOOK, Map.of("onlyNodes", "ce-c1"));
        rejected.findings().assertBlocks(SeriesCode.NOT_OF_SERIES);
        rejected.asks("Task_ApprovePlan").answer("reject");
        rejected.endsAt("End_PlanWasRejected");

        StoryRun aborted = start(RUNBOOK);
        aborted.abort();
        aborted.endsAt("End_RebootAborted");

        Map.of("skip", LEFT, "abandon", "End_RebootAbandoned").forEach((choice, end) -> {
            hosts.fault("ce-4", Fault.REFUSES_REBOOT);
            StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ce-4")).approve();
            abandon(run, "ce-4");
            run.failsAt("Task_RunSeries", "ce-4").answer(choice);
            run.endsAt(end);
        });
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void theSeriesSaysWhyItStoppedAndWhatEachChangeDid() {
        hosts.answer("stop-daemons osd mds", 0, "done: Stopped osd.3.");
        hosts.fault("ce-4", Fault.REFUSES_REBOOT);
        StoryRun run = start(RUNBOOK, Map.of("onlyNodes", "ce-4")).approve();
        abandon(run, "ce-4");

        JsonNode failure = run.failsAt("Task_RunSeries", "ce-4").shows("failure");

        assertThat(failure.path("headline").asText()).isEqualTo("the series has stopped at ce-4");
        assertThat(failure.path("text").asText())
                .contains("Reboot was abandoned", "operator wrote", "noout is set")
                .doesNotContain("/runs/");
        assertThat(run.page("live").at("/series/changes").findValuesAsText("what"))
                .contains("Stopped osd.3.");
    }

    @Test
    void aRetryReturnsAHostWithoutASecondPatchOrReboot() {
        hosts.fault("ce-4", Fault.BOOT_UNFINISHED);
        StoryRun run =
                start(RUNBOOK, Map.of("onlyNodes", "ce-4", "patch", true)).approve();
        child(run, "ce-4").failsAt("Task_RebootHosts").answer("abandon");
        StoryRun.Question question = run.failsAt("Task_RunSeries", "ce-4");
        assertThat(run.page("live").at("/cluster/openChanges").findValuesAsText("phrase"))
                .containsExactlyInAnyOrder("noout is set", "Ceph daemons are stopped");
        hosts.fix("ce-4", Fault.BOOT_UNFINISHED);

        question.answer("retry");

        run.endsAt(DONE);
        assertThat(hosts.changes("patch")).containsExactly("ce-4");
        assertThat(hosts.changes("reboot")).containsExactly("ce-4");
        assertThat(run.openChanges()).isEmpty();
    }
}
