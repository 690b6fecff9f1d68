package io.quiesce.story.approval;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.Holds;
import io.quiesce.run.row.RunRow;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.Ups;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.identity.Group;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/** A plan is approved now, and its run begins at a later time. */
@Tag(Part.STORIES)
class WaitingStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String SHUTDOWN = "hosts-shutdown";
    private static final String OFF = "End_HostsAreOff";
    private static final Duration WAIT = Duration.ofHours(10);

    @Autowired
    private Clock clock;

    @Autowired
    private ApplicationContext beans;

    @Autowired
    private IdentityService identity;

    @Autowired
    private Holds holds;

    WaitingStoriesIT() {
        super(ScriptedHosts::new);
    }

    private Map<String, Object> in(Duration time) {
        return Map.of("notBefore", clock.instant().plus(time).toString());
    }

    private StoryRun approved(String runbook) {
        StoryRun run = start(runbook, in(WAIT)).approve();
        time.runWhatIsDue();
        return run;
    }

    private String frontPage() {
        return new String(new Desk(port, "auditor").file("/"), StandardCharsets.UTF_8);
    }

    private void assertMissed(StoryRun run, String why) {
        run.endsAt(RunRow.MISSED);
        assertThat(run.column("select ending from run where id = ?"))
                .singleElement()
                .asString()
                .startsWith("Missed: ")
                .contains(why);
        assertThat(run.column("select kind from matter where root_id = ?")).contains("MESSAGE");
        assertThat(run.column("select kind from audit_event where run_id = ?")).containsOnlyOnce("run-ended");
        assertThat(hosts.changes()).isEmpty();
    }

    private List<String> changesAtApproval(StoryRun run) {
        return run.asks("Task_ApprovePlan").shows("planView").path("changes").findValuesAsText("change");
    }

    @Test
    void untilItsTimeTheRunHoldsNoLockAndOthersGoFirst() {
        StoryRun run = start(SHUTDOWN, in(WAIT));
        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString())
                .containsPattern("starts at [-0-9]+ [:0-9]+ UTC");
        assertThat(run.isLocked()).isFalse();
        run.approve();

        start("hosts-restart").approve().endsAt("End_HostsAreBack");
        time.pass(WAIT.minusMinutes(30));
        assertThat(hosts.changes()).isEmpty();
        assertThat(frontPage()).containsSubsequence("Scheduled", run.id(), "starts at", "approved");
        assertThat(run.page("live").toString()).contains("approved, and starts at");

        run.endsAt(OFF);
        assertThat(run.decisions()).containsExactly("operator approve");
        assertThat(frontPage()).doesNotContain("Scheduled");
    }

    @Test
    void aSeriesWaitsToo() {
        StoryRun run = start("hosts-rolling-reboot", in(WAIT)).approve();
        time.pass(WAIT.minusMinutes(30));
        assertThat(hosts.changes()).isEmpty();

        run.endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("db-1", "db-2");
    }

    @Test
    void aLockedClusterMakesItWait() {
        StoryRun run = approved(SHUTDOWN);
        StoryRun other = start("hosts-restart");
        time.pass(WAIT.plusMinutes(5));
        assertThat(run.notes()).anyMatch(note -> note.contains("is locked by the run"));

        other.asks("Task_ApprovePlan").answer("reject");

        run.endsAt(OFF);
    }

    @Test
    void aHoldLetsItStartButNotBeginAndAnHourLateItIsMissed() {
        holds.place("hosts", LocalDate.now(clock).plusDays(9), "year end", "admin");
        try {
            StoryRun run = approved(SHUTDOWN);
            time.pass(WAIT.plusMinutes(50));
            assertThat(run.page("live").toString()).contains("waiting for the cluster lock until");

            assertMissed(run, "year end");
        } finally {
            holds.lift("hosts", "over", "admin");
        }
    }

    @Test
    void anEngineThatComesBackTooLateBeginsNothing() {
        StoryRun run = approved(SHUTDOWN);

        time.pass(WAIT.plusMinutes(61));

        assertMissed(run, "It had not begun by");
    }

    @Test
    void notAfterMovesTheEndOfTheWindow() {
        StoryRun run = start(
                        SHUTDOWN,
                        Run.with(
                                in(WAIT),
                                "notAfter",
                                clock.instant().plus(WAIT.plusHours(3)).toString()))
                .approve();

        time.pass(WAIT.plusHours(2));

        run.endsAt(OFF);
    }

    @Test
    void aPlanThatNobodyApprovesIsMissed() {
        StoryRun run = start(SHUTDOWN, in(WAIT));
        run.asks("Task_ApprovePlan");

        time.pass(WAIT.plusHours(1));

        assertMissed(run, "Nobody approved its plan");
    }

    @Test
    void aNewWarningAsksAPersonAndTheLockIsFreedIfNobodyAnswers() {
        StoryRun run = approved(SHUTDOWN);
        hosts.fault("db-2", Fault.CLOCK_SKEW);
        time.pass(WAIT);

        assertThat(changesAtApproval(run)).containsExactly("new finding");
        assertThat(run.isLocked()).isTrue();
        time.pass(Duration.ofHours(1));

        assertMissed(run, "nobody approved the new one");
    }

    @Test
    void aPowerFailureMeanwhileAsksAPersonOnce() {
        StoryRun run = approved("hosts-rolling-reboot");
        Ups ups = new Ups(beans, port);
        ups.report("hosts");
        time.runWhatIsDue();
        ups.reportBack("hosts");
        ups.poll();
        time.pass(WAIT);

        assertThat(changesAtApproval(run)).containsExactly("power failure");
        run.approve().endsAt(DONE);
        ups.reset();
    }

    @Test
    void aRestartFollowsTheShutdownThatCameAfterItsApproval() {
        StoryRun run = approved("hosts-restart");
        start(SHUTDOWN).approve().endsAt(OFF);

        time.pass(WAIT);

        run.endsAt("End_HostsAreBack");
        assertThat(hosts.changes()).endsWith("start ledger");
    }

    @Test
    void aRestartAsksAboutAnOpenChangeThatItLeaves() {
        StoryRun run =
                start("hosts-restart", Run.with(in(WAIT), "leaveOut", "db-1")).approve();
        start(SHUTDOWN).approve().endsAt(OFF);

        time.pass(WAIT);

        assertThat(changesAtApproval(run)).contains("new change still in effect");
    }

    @ParameterizedTest
    @ValueSource(strings = {SHUTDOWN, "hosts-rolling-reboot"})
    void aNewOpenChangeAsksAPerson(String runbook) {
        StoryRun run = approved(runbook);
        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun other = start("hosts-reboot-host", Map.of("node", "db-1")).approve();
        other.failsAt("Task_RebootHosts").answer("abandon");
        other.endsAt("End_RebootAbandoned");

        time.pass(WAIT);

        assertThat(changesAtApproval(run)).contains("new change still in effect");
    }

    @Test
    void itLapsesIfItsApproverHasLostTheRight() {
        StoryRun run = start(SHUTDOWN, in(WAIT));
        run.asks("Task_ApprovePlan").answerAs("approver", "approve");
        List<String> groups = identity.createGroupQuery().groupMember("approver").list().stream()
                .map(Group::getId)
                .toList();
        groups.forEach(group -> identity.deleteMembership("approver", group));
        try {
            time.pass(WAIT);

            assertMissed(run, "approver, who approved it, no longer has the right");
        } finally {
            groups.forEach(group -> identity.createMembership("approver", group));
        }
    }

    @Test
    void anAbortCancelsItWithoutTouchingAHost() {
        StoryRun run = approved(SHUTDOWN);

        run.abort();
        run.endsAt(RunRow.ABORTED);
        time.pass(WAIT);

        assertThat(hosts.changes()).isEmpty();
        assertThat(run.column("select state from work where root_id = ?")).doesNotContain("QUEUED");
    }

    @Test
    void aTimeOutOfRangeStartsNothing() {
        assertThat(tryToStart(SHUTDOWN, in(Duration.ofMinutes(-1))).message())
                .contains("notBefore", "within the next 31 days");
        assertThat(tryToStart(SHUTDOWN, in(Duration.ofDays(32))).message()).contains("within the next 31 days");
        assertThat(tryToStart("hosts-status", in(WAIT)).message()).contains("cannot wait");
        assertThat(jdbc.sql("select * from waiting_run").query().listOfRows()).isEmpty();
    }
}
