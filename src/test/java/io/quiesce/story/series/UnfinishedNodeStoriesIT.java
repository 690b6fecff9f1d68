package io.quiesce.story.series;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.scenario.Desk;
import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.steps.children.SeriesCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** A run leaves db-1 with an open change. No later run or series may overlook that. */
@Tag(Part.STORIES)
class UnfinishedNodeStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-rolling-reboot";
    private static final String RUN_SERIES = "Task_RunSeries";

    UnfinishedNodeStoriesIT() {
        super(ScriptedHosts::new);
    }

    private StoryRun brokenSeries(String option) {
        hosts.patchByHand("db-1");
        hosts.patchByHand("db-2");
        hosts.fault("db-1", Fault.HANGS_IN_BOOT);
        StoryRun run = start(RUNBOOK, Map.of(option, true)).approve();
        child(run, "db-1").failsAt("Task_RebootHosts").answer("abandon");
        run.failsAt(RUN_SERIES, "db-1");
        hosts.fix("db-1", Fault.HANGS_IN_BOOT);
        hosts.rebootByHand("db-1");
        return run;
    }

    @ParameterizedTest
    @ValueSource(strings = {"onlyIfNeeded", "patch"})
    void aRetryFinishesTheNodeWithoutASecondPatchOrReboot(String option) {
        StoryRun run = brokenSeries(option);
        StoryRun.Question question = run.failsAt(RUN_SERIES);
        assertThat(question.shows("failure").path("text").asText()).contains("db-1: ledger is stopped");
        assertThat(run.openChanges()).containsExactlyInAnyOrder("db-1 application", "db-1 reboot");

        question.answer("retry");

        run.endsAt(DONE);
        assertThat(hosts.changes())
                .doesNotHaveDuplicates()
                .containsSubsequence("reboot db-1", "start ledger", "reboot db-2");
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aRetryComparesTheNodeWithHowItWasBeforeItsReboot() {
        StoryRun run = brokenSeries("onlyIfNeeded");
        hosts.fault("db-1", Fault.FAILED_UNIT);

        run.failsAt(RUN_SERIES).answer("retry");

        child(run, "db-1").failsAt("Task_RebootHosts").because(StepFailureReason.UNITS_FAILED);
    }

    @Test
    void thePageAndTheApiOfferTheRepairFirstAndALaterSeriesDoesNotDropTheNode() {
        StoryRun run = brokenSeries("onlyIfNeeded");
        run.failsAt(RUN_SERIES).answer("abandon");
        run.endsAt("End_RebootAbandoned");
        time.pass(Duration.ofMinutes(1));

        JsonNode cluster = run.page("live").path("cluster");
        assertThat(cluster.at("/button/runbook").asText()).isEqualTo("hosts-restart");
        assertThat(cluster.at("/others/0/action").asText()).endsWith("/remaining");
        JsonNode listed =
                new Desk(port, "auditor").get("/api/v1/runs/" + run.id()).body().path("openChanges");
        // no probe has seen the new boot yet
        assertThat(listed.findValuesAsText("text"))
                .containsExactly("a reboot was sent, and may still take effect", "ledger is stopped");
        assertThat(listed.findValuesAsText("remedy")).containsOnlyOnce("hosts-restart");

        StoryRun rest = start(RUNBOOK, Map.of("onlyRemaining", true, "onlyIfNeeded", true));
        rest.findings().assertHas(OpenChangeCode.STILL_IN_EFFECT, "ledger is stopped");
        rest.findings().assertLacks(OpenChangeCode.REBOOT_SENT);
        rest.approve().endsAt(DONE);
        assertThat(hosts.changes()).containsExactly("halt ledger", "reboot db-1", "start ledger", "reboot db-2");
    }

    @Test
    void aSeriesAndItsContinuationSayThatANodeWhichIsNotDoneHasRebooted() {
        hosts.fault("db-1", Fault.RENAMED_AT_REBOOT);
        StoryRun run = start(RUNBOOK).approve();
        child(run, "db-1").failsAt("Task_RebootHosts").answer("abandon");
        run.failsAt(RUN_SERIES, "db-1").answer("abandon");
        run.endsAt("End_RebootAbandoned");

        assertThat(run.page("live").at("/cluster/reboots").asText()).isEqualTo("db-1 has rebooted.");
        start(RUNBOOK, Map.of("onlyRemaining", true)).findings().assertHas(SeriesCode.REBOOTED_BEFORE, "db-1");
    }

    @Test
    void aNodeIsNotDoneWhileItHasAnOpenChangeThatItsRunbookDoesNotPutBack(@Autowired OpenChanges changes) {
        StoryRun run = start(RUNBOOK);
        changes.open(run.id(), hosts.name(), OpenChange.of("db-1", OpenChange.DRAWN, "muted", "alerts are muted"));

        run.approve().failsAt(RUN_SERIES, "db-1");

        assertThat(children(run, false)).extracting(ChildRun::outcome).containsExactly("End_HostIsBack");
        assertThat(states(run)).containsExactly(TurnState.FAILED, TurnState.WAITING);
    }

    @Test
    void aSkippedCommandThatStillRunsIsListedAndTheNextRebootWarnsOfIt() {
        hosts.on("ledger start", (node, line) -> new TimedOut(Duration.ofSeconds(1), Output.EMPTY, Output.EMPTY, 1));
        StoryRun run = start("hosts-reboot-host", Map.of("node", "db-1")).approve();
        run.passes("Task_StartApplications");
        time.pass(Duration.ofSeconds(5));
        time.pass(Duration.ofHours(1));

        run.failsAt("Task_StartApplications").answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(run.openChanges()).containsExactlyInAnyOrder("db-1 command", "db-1 application");
        start("hosts-reboot-host", Map.of("node", "db-1")).findings().assertHas(OpenChangeCode.COMMAND_RUNS);
    }
}
