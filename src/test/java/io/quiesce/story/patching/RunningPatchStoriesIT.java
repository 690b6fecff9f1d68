package io.quiesce.story.patching;

import static io.quiesce.steps.support.StepFailureReason.NODE_BUSY;
import static io.quiesce.steps.support.StepFailureReason.PATCH_KILLED;
import static io.quiesce.steps.support.StepFailureReason.TIMED_OUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A patch outlasts its timeout. Only two people can have it killed, and nothing is started beside it. */
@Tag(Part.STORIES)
class RunningPatchStoriesIT extends SeriesStory<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-reboot-host";
    private static final String PATCH = "Task_PatchHosts";
    private static final Map<String, Object> NODE = Map.of("node", "db-1");

    private final AtomicBoolean hangs = new AtomicBoolean(true);

    RunningPatchStoriesIT() {
        super(ScriptedHosts::new);
    }

    @BeforeEach
    void aSlowPatch() {
        hosts.on(
                "install-updates",
                (node, line) -> hangs.get()
                        ? new TimedOut(Duration.ofSeconds(1), Output.EMPTY, Output.EMPTY, 1)
                        : hosts.changed("patch", node));
    }

    private StoryRun timedOut() {
        StoryRun run = start(RUNBOOK, Map.of("node", "db-1", "patch", true)).approve();
        outlast(run);
        return run;
    }

    private StoryRun.Question outlast(StoryRun run) {
        run.until(
                "the patch",
                () -> !run.column("select name from open_change where root_id = ? and kind = 'patch'")
                        .isEmpty());
        time.pass(Duration.ofHours(2));
        return run.failsAt(PATCH, "db-1").because(TIMED_OUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abort", "abandon"})
    void theRunEndsAtOnceAndThePatchBlocksItsNodeUntilItHasEnded(String way) {
        StoryRun run = timedOut();
        if (way.equals("abort")) {
            run.abort();
            run.endsAt("End_RebootAborted");
        } else {
            run.failsAt(PATCH).answer(way);
            run.endsAt("End_RebootAbandoned");
        }

        assertThat(hosts.stops()).doesNotContain("db-1");
        assertThat(run.openChanges()).containsExactlyInAnyOrder("db-1 patch", "db-1 application");
        StoryRun blocked = start(RUNBOOK, NODE);
        blocked.findings().assertBlocks(OpenChangeCode.PATCH_RUNS);
        blocked.asks("Task_ApprovePlan").answer("reject");
        blocked.endsAt("End_PlanWasRejected");

        hangs.set(false);
        StoryRun next = start(RUNBOOK, NODE);
        next.findings().assertHas(OpenChangeCode.STILL_IN_EFFECT, "ledger is stopped");
        next.approve().endsAt("End_HostIsBack");
        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1", "reboot db-1", "start ledger");
        assertThat(run.openChanges()).isEmpty();
    }

    private List<String> patchEntries(StoryRun run) {
        return run.column(
                "select coalesce(outcome, 'running') from command where root_id = ? and name = 'Patch the host'");
    }

    private StoryRun patchingFor(Duration duration) {
        StoryRun run = start(RUNBOOK, Map.of("node", "db-1", "patch", true)).approve();
        run.until("the patch", () -> !patchEntries(run).isEmpty());
        time.pass(duration);
        return run;
    }

    @Test
    void aLongPatchIsOneEntryAndItsPollsSendNothingElse() {
        StoryRun run = patchingFor(Duration.ofSeconds(5));
        List<String> sent = run.column("select no from command where root_id = ?");
        time.pass(Duration.ofSeconds(90));

        assertThat(run.column("select no from command where root_id = ?")).isEqualTo(sent);
        assertThat(run.page("live").at("/running/0/name").asText()).isEqualTo("Patch the host");
        hangs.set(false);
        run.endsAt("End_HostIsBack");
        assertThat(patchEntries(run)).containsExactly("exited");
    }

    @Test
    void aRetryContinuesTheEntryOfAPatchThatHasTimedOut() {
        StoryRun run = timedOut();
        assertThat(patchEntries(run)).containsExactly("timed out");

        hangs.set(false);
        run.failsAt(PATCH).answer("retry");

        run.endsAt("End_HostIsBack");
        assertThat(patchEntries(run)).containsExactly("exited");
        assertThat(run.page("record.json").findValuesAsText("cause")).containsExactly("retry");
    }

    @Test
    void thePatchOfAnAbortedRunIsRecordedAsStillRunning() {
        StoryRun run = patchingFor(Duration.ofSeconds(5));

        run.abort();

        run.endsAt("End_RebootAborted");
        assertThat(patchEntries(run)).containsExactly("still running");
    }

    @Test
    void afterASkipTheApplicationIsNotStartedBesideThePatch() {
        StoryRun run = timedOut();
        run.failsAt(PATCH).answer("skip");

        StoryRun.Question question = run.failsAt("Task_StartApplications").because(NODE_BUSY);
        assertThat(hosts.changes()).containsExactly("halt ledger");
        assertThat(run.openChanges()).contains("db-1 patch");
        hangs.set(false);
        question.answer("retry");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1", "start ledger");
    }

    @Test
    void aSkippedCommandHoldsUpTheRebootAndIsForgottenOnceItHasEnded() {
        hosts.on("ledger stop", (node, line) -> {
            if (hangs.get()) {
                return new TimedOut(Duration.ofSeconds(1), Output.EMPTY, Output.EMPTY, 1);
            }
            hosts.stopWorkload("ledger");
            return hosts.changed("halt", "ledger");
        });
        StoryRun run = start(RUNBOOK, NODE).approve();
        run.failsAt("Task_HaltApplications").answer("skip");
        run.failsAt("Task_RebootHosts").because(NODE_BUSY).answer("skip");
        run.endsAt("End_StepsWereSkipped");
        assertThat(run.openChanges()).contains("db-1 command");

        StoryRun next = start(RUNBOOK, NODE);
        next.asks("Task_ApprovePlan");
        hangs.set(false);
        next.approve().endsAt("End_HostIsBack");

        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void neitherARestartNorAShutdownTouchesANodeThatIsBeingPatched() {
        StoryRun run = timedOut();
        run.abort();
        run.endsAt("End_RebootAborted");

        StoryRun restart = start("hosts-restart").approve();
        restart.failsAt("Task_StartApplications").answer("abandon");
        restart.until("its end", () -> !restart.isLocked());
        start("hosts-shutdown").findings().assertBlocks(OpenChangeCode.PATCH_RUNS);

        assertThat(hosts.changes()).containsExactly("halt ledger");
    }

    @Test
    void twoPeopleKillThePatchAndAreAskedBeforeItRunsAgain() {
        StoryRun run = timedOut();
        assertThat(run.refusedChoices()).isEmpty();
        run.failsAt(PATCH).answer("kill");
        StoryRun.Question second = run.asks("Task_ConfirmForce").refuses("operator", "confirm");
        assertThat(second.shows("force").path("cost").asText()).contains("half installed");
        assertThat(hosts.stops()).isEmpty();

        second.answerAs("approver", "confirm");

        StoryRun.Question killed = run.failsAt(PATCH, "db-1").because(PATCH_KILLED);
        assertThat(hosts.stops()).containsExactly("db-1");
        assertThat(run.openChanges()).contains("db-1 failed-patch");
        assertThat(run.refusedChoices()).containsExactly("kill");
        hangs.set(false);
        killed.refuses("operator", "kill").answer("retry");
        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1", "reboot db-1", "start ledger");
    }

    @Test
    void aKillThatIsRefusedOrComesTooLateKillsNothing() {
        StoryRun run = timedOut();
        run.failsAt(PATCH).answer("kill");
        run.asks("Task_ConfirmForce").answerAs("approver", "refuse");
        run.failsAt(PATCH).answer("kill");

        hangs.set(false);
        run.asks("Task_ConfirmForce").answerAs("approver", "confirm");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.stops()).isEmpty();
    }

    @Test
    void anAbortedSeriesLeavesThePatchOfItsNodeRunning() {
        StoryRun run = start("hosts-rolling-reboot", Map.of("patch", true)).approve();
        run.until("the patch", () -> run.openChanges().contains("db-1 patch"));
        time.pass(Duration.ofSeconds(5));

        run.abort();

        run.endsAt("End_RebootAborted");
        assertThat(hosts.stopsOfTurns(run.id())).doesNotContain("db-1");
        assertThat(run.openChanges()).contains("db-1 patch");
    }
}
