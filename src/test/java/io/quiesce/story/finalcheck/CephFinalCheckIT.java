package io.quiesce.story.finalcheck;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The final check of a stack without Java, which has only the scripts of its status runbook. */
@Tag(Part.STORIES)
class CephFinalCheckIT extends SeriesStory<ScriptedCeph> {

    private static final String HEALTH_ERR =
            "HEALTH_ERR: 1 filesystem is offline.\nobject: MDS_ALL_DOWN (HEALTH_ERR)\nadvice: Read ceph health detail.";
    private static final String BACK = "End_ClusterIsBack";
    private static final Map<String, Object> CE_4 = Map.of("node", "ce-4");

    CephFinalCheckIT() {
        super(ScriptedCeph::new);
    }

    private void shutDown() {
        start("ceph-shutdown").approve().endsAt("End_ClusterIsOff");
    }

    @ParameterizedTest
    @CsvSource({
        "ceph-restart, Final check",
        "ceph-rolling-reboot, Final check",
        "ceph-shutdown, State before the shutdown"
    })
    void thePlanListsTheStatusScripts(String runbook, String label) {
        JsonNode plan = start(runbook).asks("Task_ApprovePlan").shows("planView");

        assertThat(plan.path("steps").findValuesAsText("what"))
                .anyMatch(what -> what.contains(label + ": Health: check: scripts/ceph/check-health.py"));
    }

    @Test
    void aRestartUnderHealthErrWarnsUntilTheHealthIsBack() {
        shutDown();
        hosts.answer("check-health", 1, HEALTH_ERR);

        StoryRun run = start("ceph-restart").approve();

        run.endsWithWarningAt(BACK, "HEALTH_ERR");
        assertThat(run.compared(Verdict.lost)).containsExactly("check Health");
        assertThat(run.page("live").at("/answer/todo").asText()).isEqualTo("Read ceph health detail.");
        start("ceph-restart").approve().endsWithWarningAt(BACK, "HEALTH_ERR");
        hosts.fix("check-health");
        start("ceph-restart").approve().endsWithoutLossAt(BACK);
    }

    @Test
    void aRestartWithoutAnEarlierStateNotesTheHealth() {
        hosts.answer("check-health", 1, HEALTH_ERR);

        StoryRun run = start("ceph-restart").approve().endsWithoutLossAt(BACK);

        assertThat(run.compared(Verdict.noted)).contains("check Health");
        assertThat(run.notes()).anyMatch(note -> note.contains("HEALTH_ERR"));
    }

    @Test
    void aDegradedClusterThatOnlyGainsAClockSkewDoesNotWarn() {
        hosts.answer("check-health", 1, "HEALTH_WARN: 2 daemons have crashed.\nobject: RECENT_CRASH");
        shutDown();
        hosts.answer(
                "check-health",
                1,
                "HEALTH_WARN: clock skew, and 1 more.\nobject: MON_CLOCK_SKEW\nobject: RECENT_CRASH");

        start("ceph-restart").approve().endsWithoutLossAt(BACK);
    }

    @Test
    void aStoppedHostAndItsNooutAreIntended() {
        StoryRun stop = start("ceph-stop-host", CE_4);
        stop.asks("Task_ApprovePlan");
        hosts.answer("check-data", 1, "1 of 4 OSDs is down.\nobject: osd.3\nnode: ce-4: osd.3 down");
        hosts.answer(
                "check-flags --only=noout",
                1,
                "noout is set on ce-4.\nobject: noout is set on ce-4\nnode: ce-4: noout");

        stop.approve().endsWithoutLossAt("End_HostIsOff");

        assertThat(stop.compared(Verdict.intended))
                .containsExactly("host ce-4 ce-4", "check OSDs and PGs", "check noout by Quiesce");
        hosts.fix("check-flags --only=noout");
        start("ceph-start-host", CE_4).approve().endsWithWarningAt("End_HostIsBack", "1 of 4 OSDs");
    }

    @Test
    void aSeriesAsksOnceBeforeTheNextHostAndNamesTheLossAtItsEnd() {
        StoryRun run = start("ceph-rolling-reboot").approve();
        run.until("the first reboot", () -> !hosts.off().isEmpty());
        hosts.answer("check-health", 1, HEALTH_ERR);

        StoryRun.Question question = run.asks("Task_ResumeSeries");

        assertThat(hosts.changes("reboot")).hasSize(1);
        assertThat(run.page("questions").toString()).contains("1 filesystem is offline");
        question.answer("resume");
        run.endsWithWarningAt(DONE, "ce-1", "HEALTH_ERR");
    }

    @Test
    void aSeriesPausesForALossInALaterTurn() {
        StoryRun run = start("ceph-rolling-reboot").approve();
        run.until("the second reboot", () -> hosts.changes("reboot").size() == 2);

        hosts.answer("check-health", 1, HEALTH_ERR);

        run.asks("Task_ResumeSeries");
        assertThat(hosts.changes("reboot")).hasSize(2);
        assertThat(run.page("questions").toString()).contains("HEALTH_ERR");
    }
}
