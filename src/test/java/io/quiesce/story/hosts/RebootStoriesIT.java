package io.quiesce.story.hosts;

import static io.quiesce.steps.support.StepFailureReason.BOOT_NOT_FINISHED;
import static io.quiesce.steps.support.StepFailureReason.CHECK_FAILED;
import static io.quiesce.steps.support.StepFailureReason.NODE_BUSY;
import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_DOWN;
import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_UP;
import static io.quiesce.steps.support.StepFailureReason.NO_ANSWER;
import static io.quiesce.steps.support.StepFailureReason.OTHER_MACHINE;
import static io.quiesce.steps.support.StepFailureReason.REBOOT_NOT_REQUESTED;
import static io.quiesce.steps.support.StepFailureReason.STILL_NEEDS_REBOOT;
import static io.quiesce.steps.support.StepFailureReason.UNEXPECTED_EXIT_CODE;
import static io.quiesce.steps.support.StepFailureReason.UNITS_FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.steps.machines.PatchCode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedHosts;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** One plain host is patched and rebooted. */
@Tag(Part.STORIES)
class RebootStoriesIT extends Story<ScriptedHosts> {

    private static final String RUNBOOK = "hosts-reboot-host";
    private static final String REBOOT = "Task_RebootHosts";

    @Autowired
    private NodeReboots reboots;

    RebootStoriesIT() {
        super(ScriptedHosts::new);
    }

    private StoryRun reboot(String... options) {
        Map<String, Object> values = new HashMap<>(Map.of("node", "db-1"));
        Stream.of(options).forEach(option -> values.put(option, true));
        return start(RUNBOOK, values);
    }

    private NodeReboot recordOf(StoryRun run) {
        return reboots.findByRuns(List.of(run.id())).get(0);
    }

    @Test
    void aHostIsPatchedAndRebootedBetweenTheStopAndTheStartOfItsApplication() {
        StoryRun run = reboot("patch", "onlyIfNeeded");
        assertThat(run.asks("Task_ApprovePlan").shows("planView").path("steps").toString())
                .contains("check-host", "patch: install-updates", "shutdown -r now if this exits 0: needs-reboot");

        run.approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1", "reboot db-1", "start ledger");
        NodeReboot record = recordOf(run);
        assertThat(List.of(record.state(), record.patched(), record.kernelBefore(), record.kernelAfter()))
                .isEqualTo(List.of(NodeReboot.State.REBOOTED, true, "6.1.0-27", "6.1.0-28"));
        assertThat(record.bootAfter()).isNotEqualTo(record.bootBefore());
        assertThat(run.decisions()).containsExactly("operator approve");
        assertThat(run.column("select distinct node from command where root_id = ? and kind = 'act'"))
                .containsExactly("db-1");
    }

    @Test
    void aPlanOnlyRunRecordsTheKernelAndChangesNothing() {
        StoryRun run = reboot("planOnly", "patch");
        time.runWhatIsDue();

        assertThat(recordOf(run).kernelBefore()).isEqualTo("6.1.0-27");
        assertThat(recordOf(run).state()).isEqualTo(NodeReboot.State.PLANNED);
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void nothingIsStoppedOnAHostThatNeedsNoReboot() {
        StoryRun run = reboot("onlyIfNeeded");
        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString()).doesNotContain("rebootIsDue");

        run.approve().endsAt("End_NoRebootNeeded");

        assertThat(hosts.changes()).isEmpty();
        assertThat(recordOf(run).state()).isEqualTo(NodeReboot.State.NOT_NEEDED);
    }

    @Test
    void aHostThatNeedsNoRebootGetsNoneAndAnUnknownAnswerIsNoNo() {
        hosts.fault("db-1", Fault.NEEDED_UNKNOWN);
        StoryRun run = reboot("onlyIfNeeded");
        run.findings().assertHas(PatchCode.NEED_UNKNOWN, ShownFindings.ANY);
        run.approve();

        StoryRun.Question failure = run.failsAt(REBOOT, "db-1").because(NO_ANSWER);
        hosts.fix("db-1", Fault.NEEDED_UNKNOWN);
        failure.answer("retry");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes()).containsExactly("halt ledger", "start ledger");
        assertThat(recordOf(run).state()).isEqualTo(NodeReboot.State.NOT_NEEDED);
    }

    @Test
    void aHostThatDoesNotGoDownIsNotAskedAgainOnRetry() {
        hosts.fault("db-1", Fault.IGNORES_SHUTDOWN);
        StoryRun run = reboot("patch").approve();

        run.failsAt(REBOOT, "db-1").because(NODE_NOT_DOWN).answer("retry");
        StoryRun.Question again = run.failsAt(REBOOT, "db-1").because(NODE_NOT_DOWN);
        hosts.rebootByHand("db-1");
        again.answer("retry");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1", "reboot db-1", "start ledger");
    }

    @Test
    void aHostThatDoesNotComeBackLeadsToAQuestionThatEndsOnceItAnswers() {
        hosts.fault("db-1", Fault.HANGS_IN_SHUTDOWN);
        StoryRun run = reboot().approve();

        run.failsAt(REBOOT, "db-1").because(NODE_NOT_UP);
        hosts.rebootByHand("db-1");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void aLostAnswerCostsNoQuestionAndNoSecondReboot() {
        hosts.fault("db-1", Fault.REBOOT_UNANSWERED);

        reboot().approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void aCommandThatNeverArrivedIsSentAgain() {
        hosts.loseCommands("db-1", "shutdown -r");
        StoryRun run = reboot().approve();
        run.until("the request", () -> recordOf(run).state() == NodeReboot.State.REQUESTED);

        hosts.fixConnection("db-1");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void aRebootWaitsForSomebodyElsesUpgradeWithoutAQuestion() {
        hosts.fault("db-1", Fault.FOREIGN_UPGRADE);
        StoryRun run = reboot("patch").approve();
        time.pass(Duration.ofMinutes(2));
        assertThat(hosts.changes()).containsExactly("halt ledger");

        hosts.fix("db-1", Fault.FOREIGN_UPGRADE);

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1", "reboot db-1", "start ledger");
    }

    @Test
    void anInhibitorThatStaysIsNamedAndDoesNotHoldUpThePatch() {
        hosts.fault("db-1", Fault.INHIBITOR);
        StoryRun run = reboot("patch").approve();

        StoryRun.Question failure = run.failsAt(REBOOT, "db-1").because(NODE_BUSY);
        assertThat(failure.shows("failure").path("text").asText()).contains("backup (pid 977)", "Nightly backup");
        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1");
        hosts.fix("db-1", Fault.INHIBITOR);
        failure.answer("retry");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void anUpgradeThatBeginsAfterTheProbeStopsTheCommandItself() {
        hosts.fault("db-1", Fault.LATE_FOREIGN_UPGRADE);
        StoryRun run = reboot().approve();
        run.until("the upgrade", () -> hosts.has("db-1", Fault.FOREIGN_UPGRADE));
        time.pass(Duration.ofMinutes(1));
        assertThat(hosts.changes("reboot")).isEmpty();

        hosts.fix("db-1", Fault.FOREIGN_UPGRADE);

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void aPowerOffWaitsOnlyOnTheHostThatIsBeingUpgraded() {
        hosts.fault("db-1", Fault.LATE_FOREIGN_UPGRADE);
        StoryRun run = start("hosts-shutdown", Map.of()).approve();

        StoryRun.Question failure = run.failsAt("Task_ShutDownHosts", "db-1").because(NODE_BUSY);
        assertThat(hosts.changes("shutdown")).containsExactly("db-2");
        hosts.fix("db-1", Fault.FOREIGN_UPGRADE);
        failure.answer("retry");

        run.until("the power-off", () -> hosts.off().size() == 2);
        assertThat(hosts.changes("shutdown")).containsExactly("db-2", "db-1");
    }

    @Test
    void aRefusedRebootIsSentAgainOnRetry() {
        hosts.fault("db-1", Fault.REFUSES_REBOOT);
        StoryRun run = reboot().approve();

        StoryRun.Question failure = run.failsAt(REBOOT, "db-1").because(REBOOT_NOT_REQUESTED);
        hosts.fix("db-1", Fault.REFUSES_REBOOT);
        failure.answer("retry");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void noApplicationStartsOnAnUnfinishedBootOrOnAnotherMachine() {
        hosts.fault("db-1", Fault.BOOT_UNFINISHED);
        hosts.fault("db-1", Fault.REINSTALLED_AT_REBOOT);
        StoryRun run = reboot().approve();

        StoryRun.Question unfinished = run.failsAt(REBOOT, "db-1").because(BOOT_NOT_FINISHED);
        hosts.fix("db-1", Fault.BOOT_UNFINISHED);
        unfinished.answer("retry");
        run.failsAt(REBOOT, "db-1").because(OTHER_MACHINE).answer("abandon");

        run.endsAt("End_RebootAbandoned");
        assertThat(hosts.changes()).containsExactly("halt ledger", "reboot db-1");
    }

    @Test
    void aHostWhosePatchIsSkippedIsNotRebootedAndTheEndSaysSo() {
        hosts.fault("db-1", Fault.PATCH_FAILS);
        StoryRun run = reboot("patch").approve();

        StoryRun.Question failure = run.failsAt("Task_PatchHosts", "db-1").because(UNEXPECTED_EXIT_CODE);
        assertThat(failure.shows("failure").path("output").asText()).contains("Could not get lock");
        failure.answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes()).containsExactly("halt ledger", "start ledger");
    }

    @Test
    void theHealthCheckBlocksThePlanAndGuardsBothSidesOfTheReboot() {
        hosts.fault("db-1", Fault.UNHEALTHY);
        StoryRun blocked = reboot();
        blocked.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        blocked.endsAt("End_PlanWasRejected");

        hosts.fix("db-1", Fault.UNHEALTHY);
        StoryRun run = reboot();
        run.asks("Task_ApprovePlan");
        hosts.fault("db-1", Fault.UNHEALTHY);
        StoryRun.Question before = run.approve().failsAt("Task_CheckByCommand").because(CHECK_FAILED);
        assertThat(hosts.changes()).isEmpty();

        hosts.fix("db-1", Fault.UNHEALTHY);
        before.answer("retry");
        run.until("the reboot", () -> !hosts.changes("reboot").isEmpty());
        hosts.fault("db-1", Fault.UNHEALTHY);
        run.failsAt("Task_CheckByCommand").because(CHECK_FAILED);
        assertThat(hosts.changes()).containsExactly("halt ledger", "reboot db-1", "start ledger");

        run.abort();
        run.endsAt("End_RebootAborted");
    }

    @Test
    void anOldPlanWithANewFindingIsAskedAgain() {
        StoryRun run = reboot();
        run.asks("Task_ApprovePlan");
        time.pass(PLAN_AGES);
        hosts.fault("db-1", Fault.CLOCK_SKEW);

        run.approve().findings().assertHas(HostCode.CLOCK_SKEW, ShownFindings.ANY);

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aSecondCallOfThePhaseRebootsAgainAndTakesSeveralHosts() throws IOException {
        String runbook = new EditedRunbook(RUNBOOK)
                .call("Call_Reboot", "Again", "reboot-nodes", "nodes", "all")
                .deploy(engine());

        start(runbook, Map.of("node", "db-1")).approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes("reboot")).containsExactlyInAnyOrder("db-1", "db-1", "db-2");
    }

    @Test
    void onlyARunbookThatRebootsTakesTheOptions() {
        assertThat(tryToStart("hosts-shutdown", Map.of("patch", true)).message())
                .contains("does not know the variable 'patch'");
        assertThat(tryToStart(RUNBOOK, Map.of("node", "db-1", "patch", "apt upgrade"))
                        .message())
                .contains("Patch first (patch) is 'apt upgrade', expected true or false");
    }

    @Test
    void aUnitThatHasNewlyFailedIsNamedAndRetryChecksAgain() {
        StoryRun run = reboot().approve();
        run.until("the reboot", () -> !hosts.changes("reboot").isEmpty());
        hosts.fault("db-1", Fault.FAILED_UNIT);

        run.failsAt(REBOOT).because(UNITS_FAILED).answer("retry");
        StoryRun.Question again = run.failsAt(REBOOT).because(UNITS_FAILED);
        assertThat(again.shows("failure").path("text").asText()).contains("data.mount");
        assertThat(hosts.changes("start")).isEmpty();
        hosts.fix("db-1", Fault.FAILED_UNIT);
        again.answer("retry");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes("reboot")).containsExactly("db-1");
    }

    @Test
    void aHostThatStillNeedsARebootIsAskedAboutButNotAUnitThatHadFailedBefore() {
        hosts.fault("db-1", Fault.FAILED_UNIT);
        hosts.fault("db-1", Fault.BOOTS_OLD_KERNEL);
        StoryRun run = reboot("patch").approve();

        run.failsAt(REBOOT).because(STILL_NEEDS_REBOOT).answer("skip");

        run.endsAt("End_HostIsBack");
        assertThat(hosts.changes()).containsExactly("halt ledger", "patch db-1", "reboot db-1", "start ledger");
    }

    @Test
    void aHostThatCannotRebootBlocksThePlan() {
        hosts.fault("db-1", Fault.NOT_ROOT);
        StoryRun run = reboot();

        run.findings().assertHas(PatchCode.MAY_NOT_REBOOT);
        run.asks("Task_ApprovePlan").refuses("operator", "approve");
    }
}
