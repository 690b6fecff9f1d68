package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.hosts.HostCode;
import io.quiesce.steps.support.StepFailureReason;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a Ceph run cannot continue by itself, people decide, and the run does exactly as they decided. */
class CephStoriesIT extends Story<ScriptedCeph> {

    private static final String SHUTDOWN = "ceph-shutdown";
    private static final String RESTART = "ceph-restart";
    private static final String STOP_HOST = "ceph-stop-host";
    private static final String START_HOST = "ceph-start-host";
    private static final String LONG_WAIT = "Task_DecideLongWait";
    private static final Map<String, Object> FORGED_PLAN = Map.of("planHash", "0".repeat(64));

    CephStoriesIT() {
        super(ScriptedCeph::new);
    }

    @Test
    void aShutdownGoesOnWithoutAClientOnlyAfterAConfirmation() {
        hosts.fault("ce-c1", Fault.IMAGE_HELD);
        StoryRun run = start(SHUTDOWN, Map.of("drainLimit", "PT10S")).approve();

        run.asks(LONG_WAIT).answer("wait");
        run.asks(LONG_WAIT).answer("proceed");
        run.asks("Task_ConfirmForce").answerAs("approver", "refuse");
        run.asks(LONG_WAIT);
        assertThat(hosts.changes()).containsExactly("halt ledger");
        run.force(LONG_WAIT, "proceed");

        run.endsAt("End_ClusterIsOff");
        assertThat(run.ending()).contains("1 step");
    }

    @Test
    void aShutdownRetriesOneHostAndGoesOnWithoutAnother() {
        hosts.loseCommands("ce-3", "ceph-mon@");
        hosts.fault("ce-4", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();

        run.failsAt("Task_StopMonitors", "ce-3").answer("retry");
        hosts.fixConnection("ce-3");
        run.failsAt("Task_WaitUntilHostsAreOff", "ce-4")
                .because(StepFailureReason.NODE_NOT_DOWN)
                .answer("skip");

        run.endsAt("End_ClusterIsOff");
        assertThat(run.ending()).contains("1 node");
        assertThat(hosts.off()).containsExactly("ce-1", "ce-2", "ce-3");
        assertThat(hosts.changes("set")).containsExactly("noout");
        assertThat(hosts.changes("stop")).hasSize(10);
    }

    /** Ceph answers no query without a majority of monitors, but a power failure may still force a shutdown. */
    @Test
    void twoPeopleTakeDownAClusterWithoutAMajority() {
        List.of("ce-1", "ce-2").forEach(hosts::stopMonitor);
        StoryRun run = start(SHUTDOWN).approve();

        for (int wait = 0; wait < 2; wait++) {
            run.failsAt("Task_SampleCommand").answer("skip");
            run.asks("Task_ConfirmGoingOn").answerAs("approver", "confirm");
        }
        run.failsAt("Task_ActByCommand").answer("skip");
        run.failsAt("Task_ActByCommand").answer("skip");

        run.endsAt("End_ClusterIsOff");
        assertThat(run.ending()).contains("4 steps");
        assertThat(hosts.off()).isEqualTo(ScriptedCeph.SERVERS);
    }

    @Test
    void waitingSendsNoCommandAgainButARetryDoes() {
        hosts.fault("ce-1", Fault.FLAGS_DENIED);
        StoryRun run = start(SHUTDOWN).approve();
        run.failsAt("Task_ActByCommand", "ce-1");
        hosts.fix("ce-1", Fault.FLAGS_DENIED);

        run.failsAt("Task_ActByCommand").answer("wait");
        StoryRun.Question again = run.failsAt("Task_ActByCommand");
        assertThat(hosts.changes("set")).isEmpty();
        again.answer("retry");

        run.endsAt("End_ClusterIsOff");
        assertThat(hosts.changes("set")).containsExactly("noout");
    }

    @Test
    void aRestartStartsServicesThatAnAbandonedShutdownStopped() {
        ScriptedCeph.MONITORS.forEach(node -> hosts.fault(node, Fault.ODD_OUTPUT));
        hosts.loseCommands("ce-3", "ceph-mon@");
        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.failsAt("Task_SampleCommand", "ce-1", "ce-2", "ce-3").answer("retry");
        ScriptedCeph.MONITORS.forEach(node -> hosts.fix(node, Fault.ODD_OUTPUT));
        shutdown.failsAt("Task_StopMonitors", "ce-3").answer("abandon");
        shutdown.endsAt("End_ShutdownAbandoned");
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.changes("stop")).hasSize(9).doesNotContain("mon@ce-3");

        start(RESTART).approve().endsAt("End_ClusterIsBack");

        assertThat(hosts.changes("unset")).containsExactly("noout");
        assertThat(hosts.isWhole()).isTrue();
    }

    @Test
    void aShutdownThatCannotHaltItsApplicationChangesNothing() {
        hosts.loseCommands("ce-c1", "ledger");
        StoryRun run = start(SHUTDOWN).approve();

        run.failsAt("Task_HaltApplications").answer("abandon");

        run.endsAt("End_ShutdownAbandoned");
        assertThat(hosts.changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ceph-restart, abandon, End_RestartAbandoned",
        "ceph-restart, skip, End_ClusterIsBack",
        "ceph-start-host, abandon, End_StartAbandoned",
        "ceph-start-host, skip, End_HostIsBack"
    })
    void anApplicationStaysHaltedUntilARunHasStartedIt(String runbook, String choice, String end) {
        hosts.fault("ce-c1", Fault.IMAGE_HELD);
        StoryRun shutdown = start(SHUTDOWN, Map.of("drainLimit", "PT10S")).approve();
        shutdown.asks(LONG_WAIT).answer("abandon");
        shutdown.endsAt("End_ShutdownAbandoned");

        hosts.loseCommands("ce-c1", "ledger");
        StoryRun failing = startOn(runbook, "ce-c1").approve();
        failing.failsAt("Task_StartApplications").answer(choice);
        failing.endsAt(end);
        assertThat(hosts.changes("start")).isEmpty();

        hosts.fixConnection("ce-c1");
        startOn(START_HOST, "ce-c1").approve().endsAt("End_HostIsBack");
        assertThat(hosts.changes("start")).containsExactly("ledger");
    }

    @Test
    void aRestartGoesOnWithoutAHostThatStaysOff() {
        ScriptedCeph.SERVERS.forEach(hosts::cutPower);
        hosts.fault("ce-4", Fault.BMC_DEAD);
        StoryRun first = start(RESTART).approve();
        first.failsAt("Task_SwitchOnHosts", "ce-4").answer("abandon");
        first.endsAt("End_RestartAbandoned");

        StoryRun run = start(RESTART, Map.of("drainLimit", "PT10S"));
        time.pass(PLAN_AGES);
        run.approve().failsAt("Task_SwitchOnHosts", "ce-4").answer("skip");
        // the wait for the OSDs, then the one for the placement groups
        run.force(LONG_WAIT, "proceed");
        run.force(LONG_WAIT, "proceed");

        run.endsAt("End_ClusterIsBack");
        assertThat(run.ending()).contains("1 node", "2 steps");
        assertThat(hosts.off()).containsExactly("ce-4");
        assertThat(hosts.changes("unset")).containsExactly("noout");
    }

    @Test
    void nothingIsStartedByAPlanThatNobodyHasApproved() {
        ScriptedCeph.SERVERS.forEach(hosts::cutPower);
        StoryRun run = start(RESTART);
        run.asks("Task_ApprovePlan");
        run.write(FORGED_PLAN);

        run.approve()
                .failsAt("Task_SwitchOnHosts")
                .because(StepFailureReason.PLAN_ALTERED)
                .answer("skip");
        run.failsAt("Task_SwitchOnHosts")
                .because(StepFailureReason.PLAN_ALTERED)
                .answer("abandon");

        run.endsAt("End_RestartAbandoned");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void noOsdIsStartedOnceThePlanIsNotTheApprovedOne() {
        ScriptedCeph.MONITORS.forEach(node -> hosts.fault(node, Fault.ODD_OUTPUT));
        StoryRun run = start(RESTART, Map.of("drainLimit", "PT10S")).approve();
        run.asks(LONG_WAIT);

        run.write(FORGED_PLAN);
        ScriptedCeph.MONITORS.forEach(node -> hosts.fix(node, Fault.ODD_OUTPUT));

        run.failsAt("Task_SampleCommand")
                .because(StepFailureReason.PLAN_ALTERED)
                .answer("abandon");
        run.endsAt("End_RestartAbandoned");
        assertThat(run.column("select step from command where root_id = ?"))
                .contains("Task_StartMonitors")
                .doesNotContain("Task_StartOsds");
    }

    @Test
    void aCommandThatIsBeingRetriedStopsOnceThePlanIsNotTheApprovedOne() {
        hosts.stopMonitor("ce-3");
        hosts.loseCommands("ce-3", "ceph.target");
        StoryRun run = start(RESTART).approve();
        run.until("a try", () -> run.column("select step from command where root_id = ?")
                .contains("Task_StartMonitors"));

        run.write(FORGED_PLAN);
        hosts.fixConnection("ce-3");

        run.failsAt("Task_StartMonitors")
                .because(StepFailureReason.PLAN_ALTERED)
                .answer("abandon");
        run.endsAt("End_RestartAbandoned");
        assertThat(hosts.isWhole()).isFalse();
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

    @Test
    void aRestartUndoesAShutdownAbortedWithAllServicesStopped() {
        ScriptedCeph.SERVERS.forEach(node -> hosts.fault(node, Fault.IGNORES_SHUTDOWN));
        StoryRun shutdown = start(SHUTDOWN).approve();
        shutdown.until("four shutdowns", () -> hosts.changes("shutdown").size() == 4);
        shutdown.abort();
        shutdown.endsAt("End_ShutdownAborted");
        assertThat(hosts.changes("stop")).hasSize(10);
        assertThat(shutdown.notes()).contains("ce-4 is up").anyMatch(note -> note.startsWith("Nothing takes back"));

        hosts.fault("ce-4", Fault.OSD_STAYS_DOWN);
        StoryRun restart = start(RESTART, Map.of("drainLimit", "PT10S")).approve();
        restart.asks(LONG_WAIT);
        restart.abort();
        restart.endsAt("End_RestartAborted");
        assertThat(hosts.changes("unset")).isEmpty();

        hosts.fix("ce-4", Fault.OSD_STAYS_DOWN);
        start(RESTART).approve().endsAt("End_ClusterIsBack");
        assertThat(hosts.changes("unset")).containsExactly("noout");
        assertThat(hosts.isWhole()).isTrue();
    }

    @Test
    void aHostThatStayedOnIsTakenBackAfterAbandonedRuns() {
        hosts.fault("ce-1", Fault.IGNORES_SHUTDOWN);
        StoryRun first = startOn(STOP_HOST, "ce-1").approve();
        first.failsAt("Task_WaitUntilHostsAreOff", "ce-1")
                .because(StepFailureReason.NODE_NOT_DOWN)
                .answer("abandon");
        first.endsAt("End_StopAbandoned");
        StoryRun second = startOn(STOP_HOST, "ce-1").approve();
        second.until("a second shutdown", () -> hosts.changes("shutdown").size() == 2);
        second.abort();
        second.endsAt("End_StopAborted");
        assertThat(hosts.changes("stop")).containsExactly("osd@ce-1", "mgr@ce-1", "mon@ce-1");

        hosts.fault("ce-1", Fault.OSD_STAYS_DOWN);
        StoryRun start = startOn(START_HOST, "ce-1").approve();
        start.asks(LONG_WAIT);
        start.abort();
        start.endsAt("End_StartAborted");
        assertThat(hosts.changes("unset")).isEmpty();

        hosts.fix("ce-1", Fault.OSD_STAYS_DOWN);
        startOn(START_HOST, "ce-1").approve().endsAt("End_HostIsBack");
        assertThat(hosts.changes("unset")).containsExactly("noout ce-1");
        assertThat(hosts.isWhole()).isTrue();
    }

    /** Starts a runbook, and names the node if the runbook is about one host. */
    private StoryRun startOn(String runbook, String node) {
        return start(runbook, runbook.endsWith("-host") ? Map.of("node", node) : Map.of());
    }
}
