package io.quiesce.story.approval;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.series.TurnState;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Quiesce comes back after a long time, or on a restored database. */
@Tag(Part.STORIES)
class DowntimeStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final String OFF = "End_HostsAreOff";
    private static final String FAILURE = "Task_ResolveFailure";
    private static final Duration DAYS = Duration.ofDays(3);

    DowntimeStoriesIT() {
        super(ScriptedHosts::new);
    }

    /** Returns a shutdown that has stopped the application, and waits for a package manager. */
    private StoryRun waitingShutdown() {
        StoryRun run = start(SHUTDOWN).approve();
        hosts.nodes().forEach(node -> hosts.fault(node, Fault.FOREIGN_UPGRADE));
        run.passes("Task_ShutDownHosts");
        hosts.nodes().forEach(node -> hosts.fix(node, Fault.FOREIGN_UPGRADE));
        assertThat(hosts.off()).isEmpty();
        return run;
    }

    private StoryRun scheduled(String runbook) {
        Instant start = hosts.timeOn("db-1").plus(Duration.ofHours(10));
        StoryRun run = start(runbook, Map.of("notBefore", start.toString())).approve();
        time.runWhatIsDue();
        return run;
    }

    private static List<String> reasons(StoryRun run) {
        return run.asks("Task_ApprovePlan").shows("planView").path("changes").findValuesAsText("change");
    }

    @Test
    void afterThreeDaysAShutdownAsksOnceAndSaysWhatTheHostsShow() {
        StoryRun run = waitingShutdown();
        hosts.rebootByHand("db-2");
        hosts.stopWorkload("ledger");

        time.beAway(DAYS);

        StoryRun.Question question = run.asks(FAILURE).because(StepFailureReason.DOWNTIME);
        assertThat(question.shows("failure").path("text").asText())
                .contains("away for 72 h", "Answering now: db-1, db-2.", "Rebooted since the plan was made: db-2.");
        assertThat(hosts.off()).isEmpty();
        question.refuses("operator", "skip", "The step has not failed").answer("retry");
        run.endsAt(OFF);
        assertThat(run.decisions()).containsExactly("operator approve", "operator retry");
    }

    @Test
    void aShortRestartAsksNobody() {
        StoryRun run = waitingShutdown();

        time.beAway(Duration.ofMinutes(29));

        run.endsAt(OFF);
    }

    @Test
    void aRestoredRunAsksAndCanBeAbandoned() {
        StoryRun run = waitingShutdown();

        time.restoreBackup();

        StoryRun.Question question = run.asks(FAILURE).because(StepFailureReason.DOWNTIME);
        assertThat(question.shows("failure").path("text").asText()).contains("The database was restored");
        question.answer("abandon");
        run.until("its end", () -> !run.isLocked());
        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void aSeriesAsksAtItsNextHostAndNotAgain() {
        StoryRun series = start("hosts-rolling-reboot", Map.of("pauseBetween", "5 minutes"))
                .approve();
        series.until("the first host", () -> states(series).get(0) == TurnState.DONE);

        time.beAway(DAYS);

        StoryRun.Question question = child(series, "db-2").asks(FAILURE).because(StepFailureReason.DOWNTIME);
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
        question.answer("retry");
        series.endsAt(DONE);
        assertThat(series.column("select root_id from held_run where root_id = ?"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {SHUTDOWN, "hosts-rolling-reboot"})
    void aScheduledRunAsksAtOnceAndThenKeepsItsTime(String runbook) {
        StoryRun run = scheduled(runbook);

        time.beAway(Duration.ofHours(1));
        time.pass(Duration.ofMinutes(1));
        time.pass(Duration.ofMinutes(1));

        assertThat(reasons(run)).containsExactly("downtime");
        assertThat(run.isLocked()).isFalse();
        run.approve();
        time.pass(Duration.ofHours(8));
        assertThat(hosts.changes()).isEmpty();
        run.endsAt(runbook.equals(SHUTDOWN) ? OFF : DONE);
        assertThat(run.decisions()).hasSize(2);
    }

    @Test
    void aScheduledShutdownNeedsANewApprovalForAHostThatHasRebooted() {
        StoryRun run = scheduled(SHUTDOWN);
        hosts.rebootByHand("db-2");

        time.pass(Duration.ofHours(10));

        assertThat(reasons(run)).containsExactly("rebooted");
        assertThat(hosts.changes()).isEmpty();
        run.approve().endsAt(OFF);
    }

    @Test
    void aScheduledRebootDoesNot() {
        StoryRun run = scheduled("hosts-rolling-reboot");
        hosts.rebootByHand("db-2");

        time.pass(Duration.ofHours(10));

        run.endsAt(DONE);
    }
}
