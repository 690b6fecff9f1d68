package io.quiesce.scenario.hosts;

import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_DOWN;
import static io.quiesce.steps.support.StepFailureReason.PLAN_ALTERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.MovableClock;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.hosts.HostCode;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** When a Ceph run cannot continue by itself, people decide, and the run does exactly as they decided. */
@Tag("matrix")
class CephDecisionsIT extends CephScenarioIT {

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @Autowired
    MovableClock clock;

    @AfterEach
    void putTheClockRight() {
        clock.putRight();
    }

    /** Drops the connection before the node receives any command that contains these words. */
    private void dropCommands(String node, String words) {
        hosts.fault(node, "drops-line", Map.of("match", words, "when", "before", "count", 1000));
    }

    /** Advances the clock past the time limit of a step that keeps retrying. */
    private void exceedTimeLimit(Run run, String step) {
        exceedTimeLimit(run, step, 3);
    }

    private void exceedTimeLimit(Run run, String step, int commands) {
        await().atMost(PATIENCE)
                .until(() ->
                        jdbc.sql("select count(*) from command where root_id = ? and step = ? and ended_at is not null")
                                        .params(run.id(), step)
                                        .query(Integer.class)
                                        .single()
                                >= commands);
        clock.putForward(Duration.ofMinutes(3));
    }

    private void goOnWithout(Run run, String what) {
        awaitLeft(run, what);
        run.decide("operator", "Task_DecideLongWait", "proceed");
        run.decide("approver", "Task_ConfirmForce", "confirm");
    }

    /** Ages the plan, as if the approval had waited for 16 minutes. */
    private void agePlan(Run run) {
        run.awaitTask("Task_ApprovePlan");
        jdbc.sql("update plan set made_at = ? where root_id = ?")
                .params(Timestamp.from(Instant.now().minus(Duration.ofMinutes(16))), run.id())
                .update();
    }

    @Test
    void aShutdownGoesOnWithoutAClientAndAHostOnceItWasToldTo() {
        hosts.fault("ce-c1", "image-held", Map.of());
        dropCommands("ce-3", "ceph-mon@");
        hosts.fault("ce-4", "ignores-shutdown", Map.of());
        Run run = approved("ceph-shutdown", Run.with(WHOLE, "drainLimit", "PT2S"));

        awaitLeft(run, "10.79.0.15:0 uses rbd_header.");
        run.decide("operator", "Task_DecideLongWait", "wait");
        run.decide("operator", "Task_DecideLongWait", "proceed");
        assertThat(run.shown("approver", "Task_ConfirmForce", "force").toString())
                .contains("stand still until the cluster is back");
        run.decide("approver", "Task_ConfirmForce", "refuse");
        awaitLeft(run, "10.79.0.15:0 uses rbd_header.");
        assertThat(happened("service stopped")).containsExactly("ledger");
        goOnWithout(run, "rbd_header");

        exceedTimeLimit(run, "Task_StopMonitors");
        run.resolveFailure("ce-3: ", "retry");
        hosts.mend("ce-3", "drops-line");
        run.resolveFailure(NODE_NOT_DOWN, "ce-4", "skip");

        assertEnd(run, "End_ClusterIsOff");
        assertThat(run.ending()).isEqualTo("Ceph cluster is off, 1 node stays on, 1 step was left out");
        assertThat(hosts.off()).containsExactly("ce-1", "ce-2", "ce-3");
        assertThat(happened("flag set")).containsExactly("noout");
        assertThat(happened("service stopped")).hasSize(12).doesNotHaveDuplicates();
    }

    /** Ceph answers no query without a majority of monitors, but a power failure may still force a shutdown. */
    @Test
    void twoPeopleTakeDownAClusterWithoutAMajority() {
        List.of("ce-1", "ce-2").forEach(node -> byHand(node, "systemctl stop 'ceph-mon@*'"));
        Run run = approved("ceph-shutdown", WHOLE);

        goOnWithoutKnowing(run, 3);
        goOnWithoutKnowing(run, 6);
        run.resolveFailure("timed out", "skip");
        run.resolveFailure("timed out", "skip");

        assertEnd(run, "End_ClusterIsOff");
        assertThat(run.ending()).isEqualTo("Ceph cluster is off, 4 steps were left out");
        assertThat(hosts.off()).containsExactlyElementsOf(CEPH);
    }

    private void goOnWithoutKnowing(Run run, int commands) {
        exceedTimeLimit(run, "Task_SampleCommand", commands);
        run.resolveFailure("timed out", "skip");
        assertThat(run.shown("approver", "Task_ConfirmGoingOn", "force").toString())
                .contains("Go on although nobody can say what is left?");
        run.decide("approver", "Task_ConfirmGoingOn", "confirm");
    }

    @Test
    void aRestartStartsServicesThatAnAbandonedShutdownStopped() {
        List<String> monitors = List.of("ce-1", "ce-2", "ce-3");
        monitors.forEach(node -> hosts.fault(node, "odd-output", Map.of("program", "ceph")));
        dropCommands("ce-3", "ceph-mon@");
        Run shutdown = approved("ceph-shutdown", WHOLE);
        shutdown.awaitTask("Task_ResolveFailure");
        monitors.forEach(node -> hosts.mend(node, "odd-output"));
        shutdown.resolveFailure("ce-2: ", "retry");

        exceedTimeLimit(shutdown, "Task_StopMonitors");
        shutdown.resolveFailure("ce-3: ", "abandon");
        assertEnd(shutdown, "End_ShutdownAbandoned");
        assertThat(hosts.off()).isEmpty();
        assertThat(happened("flag set")).containsExactly("noout");
        assertThat(happened("service stopped")).hasSize(11).doesNotContain("ceph-mon@ce-3");

        assertEnd(approved("ceph-restart", WHOLE), "End_ClusterIsBack");
        assertThat(happened("flag unset")).containsExactly("noout");
        assertWhole();
    }

    @Test
    void anApplicationStaysHaltedUntilARunHasStartedIt() {
        dropCommands("ce-c1", "ledger");
        Run deaf = approved("ceph-shutdown", WHOLE);
        deaf.resolveFailure("ce-c1: ", "abandon");
        assertEnd(deaf, "End_ShutdownAbandoned");
        assertThat(hosts.effects()).isEmpty();
        hosts.mend("ce-c1", "drops-line");

        hosts.fault("ce-c1", "image-held", Map.of());
        Run shutdown = approved("ceph-shutdown", WHOLE);
        awaitLeft(shutdown, "rbd_header");
        shutdown.decide("operator", "Task_DecideLongWait", "abandon");
        assertEnd(shutdown, "End_ShutdownAbandoned");
        hosts.mend("ce-c1", "image-held");
        dropCommands("ce-c1", "ledger");

        Map<String, Object> client = of("ce-c1");
        Run restart = approved("ceph-restart", WHOLE);
        restart.resolveFailure("ce-c1: ", "abandon");
        assertEnd(restart, "End_RestartAbandoned");
        Run start = approved("ceph-start-host", client);
        start.resolveFailure("ce-c1: ", "abandon");
        assertEnd(start, "End_StartAbandoned");

        Run without = approved("ceph-restart", WHOLE);
        without.resolveFailure("ce-c1: ", "skip");
        assertEnd(without, "End_ClusterIsBack");
        Run again = approved("ceph-start-host", client);
        again.resolveFailure("ce-c1: ", "skip");
        assertEnd(again, "End_HostIsBack");
        assertThat(happened("service stopped")).containsExactly("ledger");
        assertThat(happened("service started")).isEmpty();

        hosts.mend("ce-c1", "drops-line");
        assertEnd(approved("ceph-start-host", client), "End_HostIsBack");
        assertThat(happened("service started")).containsExactly("ledger");
        assertWhole();
    }

    @Test
    void aRestartGoesOnWithoutAHostThatStaysOff() {
        byHand("ce-1", "ceph osd set noout");
        CEPH.forEach(node -> hosts.power(node, "off"));
        hosts.fault("ce-4", "bmc-dead", Map.of());
        Run first = approved("ceph-restart", WHOLE);
        first.resolveFailure("ce-4: ", "abandon");
        assertEnd(first, "End_RestartAbandoned");

        Run run = start("ceph-restart", WHOLE);
        agePlan(run);
        run.approve();
        run.resolveFailure("ce-4: ", "skip");
        assertThat(notes(run)).anyMatch(note -> note.endsWith("The plan still holds."));
        exceedTimeLimit(run, "Task_StartOsds");
        goOnWithout(run, "OSDs");
        goOnWithout(run, "placement groups");

        assertEnd(run, "End_ClusterIsBack");
        // the two waits count as steps, and the skipped host as a node
        assertThat(run.ending())
                .isEqualTo("Ceph cluster is back, 1 node does not say how it is, 2 steps were left out");
        assertThat(hosts.off()).containsExactly("ce-4");
        assertThat(byHand("ce-2", "ceph osd stat")).startsWith("5 osds: 3 up");
        assertThat(byHand("ce-2", "rbd status vms/ledger")).contains("watcher=10.79.0.15");
    }

    @Test
    void nothingIsStartedByAPlanThatNobodyHasApproved() {
        CEPH.forEach(node -> hosts.power(node, "off"));
        Run run = start("ceph-restart", WHOLE);
        run.awaitTask("Task_ApprovePlan");
        run.write(Map.of("planHash", "0".repeat(64)));
        run.approve();

        run.resolveFailure(PLAN_ALTERED, "skip");
        run.resolveFailure(PLAN_ALTERED, "abandon");
        assertEnd(run, "End_RestartAbandoned");
        assertThat(hosts.off()).containsExactlyElementsOf(CEPH);
    }

    @Test
    void noOsdIsStartedOnceThePlanIsNotTheApprovedOne() {
        List<String> monitors = List.of("ce-1", "ce-2", "ce-3");
        monitors.forEach(node -> hosts.fault(node, "odd-output", Map.of("program", "ceph")));
        Run run = approved("ceph-restart", Run.with(WHOLE, "drainLimit", "PT2S"));
        run.awaitTask("Task_DecideLongWait");

        run.write(Map.of("planHash", "0".repeat(64)));
        monitors.forEach(node -> hosts.mend(node, "odd-output"));

        run.resolveFailure(PLAN_ALTERED, "abandon");
        assertEnd(run, "End_RestartAbandoned");
        assertThat(jdbc.sql("select step from command where root_id = ?")
                        .param(run.id())
                        .query(String.class)
                        .set())
                .contains("Task_StartMonitors")
                .doesNotContain("Task_StartOsds");
    }

    @Test
    void noHostGoesOffIfAFailedCommandIsAbandoned() {
        List.of("ce-1", "ce-2").forEach(node -> byHand(node, "systemctl stop 'ceph-mon@*'"));
        Run run = approved("ceph-shutdown", WHOLE);
        goOnWithoutKnowing(run, 3);
        goOnWithoutKnowing(run, 6);

        run.resolveFailure("timed out", "abandon");

        assertEnd(run, "End_ShutdownAbandoned");
        assertThat(hosts.off()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ceph-shutdown", "ceph-restart", "ceph-stop-host", "ceph-start-host"})
    void aChangedPlanNeedsANewApproval(String runbook) {
        Run run = start(runbook, runbook.endsWith("host") ? of("ce-1") : WHOLE);
        agePlan(run);
        // the wrong clock adds a finding to the renewed plan
        hosts.fault("ce-2", "clock-skew", Map.of("seconds", 300));
        run.approve();

        assertThat(run.shown("Task_ApprovePlan", "planView").toString()).contains("agreedBy");
        ShownFindings.of(run).assertHas(HostCode.CLOCK_SKEW);
        run.decide("approver", "Task_ApprovePlan", "reject");
        assertEnd(run, "End_PlanWasRejected");
        assertThat(hosts.effects()).isEmpty();
        assertThat(hosts.off()).isEmpty();
    }
}
