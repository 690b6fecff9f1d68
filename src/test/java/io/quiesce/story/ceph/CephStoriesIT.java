package io.quiesce.story.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.gate.GateRefusal;
import io.quiesce.steps.machines.BmcCode;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.steps.support.ApplicationCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a Ceph run cannot continue by itself, people decide, and the run does exactly as they decided. */
@Tag(Part.STORIES)
class CephStoriesIT extends Story<ScriptedCeph> {

    private static final String SHUTDOWN = "ceph-shutdown";
    private static final String RESTART = "ceph-restart";
    private static final String STOP_HOST = "ceph-stop-host";
    private static final String START_HOST = "ceph-start-host";
    private static final String LONG_WAIT = "Task_DecideLongWait";
    private static final String COMMAND = "Task_ActByCommand";
    private static final Map<String, Object> FORGED_PLAN = Map.of("planHash", "0".repeat(64));
    private static final int CRITICAL = 2;
    private static final int UNKNOWN = 3;

    CephStoriesIT() {
        super(ScriptedCeph::new);
    }

    @Test
    void aShutdownGoesOnWithoutAClientOnlyAfterAConfirmation() {
        hosts.answer("check-no-clients", CRITICAL, "One client is left.\nobject: vms/ledger on ce-c1");
        StoryRun run = start(SHUTDOWN, Map.of("drainLimit", "PT10S")).approve();

        run.asks(LONG_WAIT).answer("wait");
        run.asks(LONG_WAIT).answer("proceed");
        run.asks("Task_ConfirmForce").answerAs("approver", "refuse");
        run.asks(LONG_WAIT);
        assertThat(hosts.changes()).containsExactly("run record-state", "halt ledger");
        run.force(LONG_WAIT, "proceed");

        run.endsAt("End_ClusterIsOff");
        assertThat(run.ending()).contains("1 step");
    }

    @Test
    void afterAnAbsenceOnlyARetryRenewsTheApproval() {
        hosts.answer("check-no-clients", CRITICAL, "One client is left.");
        StoryRun run = start(SHUTDOWN, Map.of("drainLimit", "PT10S")).approve();
        run.asks(LONG_WAIT);

        time.beAway(Duration.ofDays(3));
        hosts.fix("check-no-clients");

        StoryRun.Question question = run.asks("Task_ResolveFailure").because(StepFailureReason.DOWNTIME);
        assertThat(hosts.changes()).containsExactly("run record-state", "halt ledger");
        question.refuses("operator", "wait", "The step has not failed").answer("retry");
        run.endsAt("End_ClusterIsOff");
    }

    @Test
    void aShutdownGoesOnWithoutAnAnswerAFlagAndAHost() {
        hosts.answer("check-no-clients", UNKNOWN, "The monitors do not answer.");
        hosts.answer("set-noout", 1, "The monitors do not answer.");
        hosts.fault("ce-4", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();

        run.failsAt("Task_SampleCommand").answer("retry");
        run.failsAt("Task_SampleCommand").answer("skip");
        run.asks("Task_ConfirmGoingOn").answerAs("approver", "confirm");
        run.failsAt(COMMAND).answer("skip");
        run.failsAt("Task_WaitUntilHostsAreOff", "ce-4")
                .because(StepFailureReason.NODE_NOT_DOWN)
                .answer("skip");

        run.endsAt("End_ClusterIsOff");
        assertThat(run.ending()).contains("1 node", "2 steps");
        assertThat(hosts.off()).containsExactly("ce-1", "ce-2", "ce-3");
    }

    @Test
    void thePlanOfAShutdownNamesASilentBmc() {
        hosts.fault("ce-4", Fault.BMC_DEAD);

        start(SHUTDOWN).findings().assertHas(BmcCode.SILENT_BEFORE_SHUTDOWN);
    }

    @Test
    void waitingSendsNoCommandAgainButARetryDoes() {
        hosts.answer("set-noout", 1, "access denied");
        StoryRun run = start(SHUTDOWN).approve();
        run.failsAt(COMMAND, "ce-1");
        hosts.fix("set-noout");

        run.failsAt(COMMAND).answer("wait");
        StoryRun.Question again = run.failsAt(COMMAND);
        assertThat(hosts.changes("run")).doesNotContain("set-noout");
        again.answer("retry");

        run.endsAt("End_ClusterIsOff");
        assertThat(hosts.changes("run")).containsOnlyOnce("set-noout");
    }

    @ParameterizedTest
    @CsvSource({
        "ceph-shutdown, record-state, End_ShutdownAbandoned",
        "ceph-shutdown, stop-daemons, End_ShutdownAbandoned",
        "ceph-stop-host, set-host-noout, End_StopAbandoned",
        "ceph-restart, list-daemons, End_RestartAbandoned",
        "ceph-restart, restore, End_RestartAbandoned",
        "ceph-start-host, list-daemons, End_StartAbandoned",
        "ceph-start-host, restore, End_StartAbandoned"
    })
    void nothingChangesAfterAFailedScriptIsAbandoned(String runbook, String script, String end) {
        hosts.answer(script, 1, "access denied");
        StoryRun run = startOn(runbook, "ce-1").approve();
        StoryRun.Question failure = run.failsAt(COMMAND);
        int changes = hosts.changes().size();

        failure.answer("abandon");

        run.endsAt(end);
        assertThat(hosts.changes()).hasSize(changes);
    }

    @ParameterizedTest
    @CsvSource({"check-ok-to-stop, Task_AskWhetherItMayStop", "check-stopped, Task_Stopped"})
    void aHostStaysOnWhileAGateIsShut(String script, String gate) {
        StoryRun run = startOn(STOP_HOST, "ce-1");
        run.asks("Task_ApprovePlan");
        hosts.answer(script, CRITICAL, "It is not safe.");

        run.approve().failsAt(gate).refuses("operator", "skip").answer("abandon");

        run.endsAt("End_StopAbandoned");
        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void aHostInMaintenanceModeIsNotStarted() {
        hosts.answer("check-host", CRITICAL, "ce-4 is in cephadm's maintenance mode.");

        startOn(START_HOST, "ce-4").asks("Task_ApprovePlan").refuses("approver", "approve");

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aShutdownThatCannotHaltItsApplicationStopsNoDaemon() {
        hosts.fault("ce-c1", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun run = start(SHUTDOWN).approve();

        run.failsAt("Task_HaltApplications").answer("abandon");

        run.endsAt("End_ShutdownAbandoned");
        assertThat(hosts.changes()).containsExactly("run record-state");
    }

    @ParameterizedTest
    @CsvSource({
        "ceph-restart, End_RestartAbandoned, End_ClusterIsBack",
        "ceph-start-host, End_StartAbandoned, End_StepsWereSkipped"
    })
    void anApplicationStaysHaltedUntilARunHasStartedIt(String runbook, String abandoned, String done) {
        hosts.answer("check-no-clients", CRITICAL, "One client is left.");
        StoryRun shutdown = start(SHUTDOWN, Map.of("drainLimit", "PT10S")).approve();
        shutdown.asks(LONG_WAIT).answer("abandon");
        shutdown.endsAt("End_ShutdownAbandoned");

        hosts.loseCommands("ce-c1", "ledger");
        StoryRun first = startOn(runbook, "ce-c1");
        first.findings().assertHas(ApplicationCode.STILL_HALTED, "ledger on ce-c1");
        first.approve().failsAt("Task_StartApplications").answer("abandon");
        first.endsAt(abandoned);
        StoryRun second = startOn(runbook, "ce-c1").approve();
        second.failsAt("Task_StartApplications").answer("skip");
        second.endsAt(done);
        assertThat(hosts.changes("start")).isEmpty();

        hosts.fixConnection("ce-c1");
        startOn(START_HOST, "ce-c1").approve().endsAt("End_HostIsBack");
        assertThat(hosts.changes("start")).containsExactly("ledger");
    }

    @ParameterizedTest
    @CsvSource({
        "ceph-restart, yes, End_ClusterIsBack",
        "ceph-restart, no, End_ClusterIsBack",
        "ceph-start-host, yes, End_HostIsBack"
    })
    void aFlagWithoutARecordIsUnsetOnlyIfAPersonSaysSo(String runbook, String choice, String end) {
        hosts.answer("restore", 0, "{\"unrecorded\": \"noout\"}");
        StoryRun run = startOn(runbook, "ce-1").approve();

        run.asks("Task_DecideUnrecorded").answer(choice);

        run.endsAt(end);
        assertThat(hosts.changes("run").contains("restore-unrecorded")).isEqualTo(choice.equals("yes"));
    }

    @Test
    void aRestartIsAbandonedOrGoesOnWithoutAHostThatStaysOff() {
        ScriptedCeph.SERVERS.forEach(hosts::cutPower);
        hosts.fault("ce-4", Fault.BMC_DEAD);
        StoryRun first = start(RESTART).approve();
        first.failsAt("Task_SwitchOnHosts", "ce-4").answer("abandon");
        first.endsAt("End_RestartAbandoned");

        StoryRun run = start(RESTART);
        time.pass(PLAN_AGES);
        run.approve().failsAt("Task_SwitchOnHosts", "ce-4").answer("skip");

        run.endsAt("End_ClusterIsBack");
        assertThat(run.ending()).contains("1 node");
        assertThat(hosts.off()).containsExactly("ce-4");
    }

    @Test
    void nothingIsStartedByAPlanThatNobodyHasApproved() {
        ScriptedCeph.SERVERS.forEach(hosts::cutPower);
        StoryRun run = start(RESTART);
        run.asks("Task_ApprovePlan");
        run.write(FORGED_PLAN);

        run.approve()
                .failsAt("Task_SwitchOnHosts")
                .because(GateRefusal.PLAN_ALTERED)
                .answer("skip");
        run.failsAt("Task_SwitchOnHosts").because(GateRefusal.PLAN_ALTERED).answer("abandon");

        run.endsAt("End_RestartAbandoned");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void noOsdIsStartedOnceThePlanIsNotTheApprovedOne() {
        hosts.answer("check-monitors-back", CRITICAL, "The monitors have no quorum.");
        StoryRun run = start(RESTART, Map.of("drainLimit", "PT10S")).approve();
        run.asks(LONG_WAIT);
        int changes = hosts.changes().size();

        run.write(FORGED_PLAN);
        hosts.fix("check-monitors-back");

        run.failsAt("Task_SampleCommand").because(GateRefusal.PLAN_ALTERED).answer("abandon");
        run.endsAt("End_RestartAbandoned");
        assertThat(hosts.changes()).hasSize(changes);
    }

    @Test
    void aCommandThatIsBeingRetriedStopsOnceThePlanIsNotTheApprovedOne() {
        hosts.loseCommands("ce-3", "start-daemons");
        StoryRun run = start(RESTART).approve();
        run.until("a try", () -> hosts.changes().size() == 2);

        run.write(FORGED_PLAN);
        hosts.fixConnection("ce-3");

        run.failsAt(COMMAND).because(GateRefusal.PLAN_ALTERED).answer("abandon");
        run.endsAt("End_RestartAbandoned");
        assertThat(hosts.changes()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {SHUTDOWN, RESTART, STOP_HOST, START_HOST})
    void aChangedPlanNeedsANewApproval(String runbook) {
        StoryRun run = startOn(runbook, "ce-1");
        time.pass(PLAN_AGES);
        hosts.fault("ce-2", Fault.CLOCK_SKEW);

        StoryRun.Question again = run.approve().asks("Task_ApprovePlan");

        assertThat(again.shows("planView").findValuesAsText("agreedBy")).containsExactly("operator");
        run.findings().assertHas(HostCode.CLOCK_SKEW);
        again.answerAs("approver", "reject");
        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ceph-shutdown, stop-daemons, End_ShutdownAborted",
        "ceph-stop-host, fail-over-manager, End_StopAborted",
        "ceph-restart, restore, End_RestartAborted",
        "ceph-start-host, restore, End_StartAborted"
    })
    void anAbortPutsNothingBackAndSaysSo(String runbook, String script, String end) {
        hosts.answer(script, 1, "access denied");
        StoryRun run = startOn(runbook, "ce-1").approve();
        run.failsAt(COMMAND);
        int changes = hosts.changes().size();

        run.abort();

        run.endsAt(end);
        assertThat(hosts.changes()).hasSize(changes);
        assertThat(run.notes())
                .contains("ce-1 is up")
                .anyMatch(note -> note.startsWith("These steps are not rolled back"));
    }

    /** Starts a runbook, and names the node if the runbook is about one host. */
    private StoryRun startOn(String runbook, String node) {
        return start(runbook, runbook.endsWith("-host") ? Map.of("node", node) : Map.of());
    }
}
