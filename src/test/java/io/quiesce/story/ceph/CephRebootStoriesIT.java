package io.quiesce.story.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.steps.support.ToleranceCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Copies;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

/** One host of Ceph is rebooted, or a batch of them. */
@Tag(Part.STORIES)
class CephRebootStoriesIT extends Story<ScriptedCeph> {

    private static final String RUNBOOK = "ceph-reboot-host";
    private static final String LONG_WAIT = "Task_DecideLongWait";
    private static final int WARNING = 1;
    private static final int CRITICAL = 2;

    @Autowired
    private OpenChanges openChanges;

    CephRebootStoriesIT() {
        super(ScriptedCeph::new);
    }

    private StoryRun reboot(String nodes) {
        return start(RUNBOOK, Map.of("node", nodes, "drainLimit", "PT1M"));
    }

    @Test
    void aBatchIsAskedAboutTogetherAndNooutGoesLast() {
        hosts.answer("prepare-reboot", 0, "{\"health\": []}");

        reboot("ce-1, ce-4").approve().endsAt("End_HostIsBack");

        assertThat(hosts.linesWithoutStatus().stream().filter(line -> !line.startsWith("check-guests")))
                .map(line -> line.replace("'", ""))
                .containsExactly(
                        "check-layout.py reboot ce-1 ce-4",
                        "check-requirements.py reboot ce-1 ce-4",
                        "check-requirements.py reboot ce-1 ce-4",
                        "may-stop.py ce-1 ce-4",
                        "may-stop.py ce-1 ce-4",
                        "prepare-reboot.py --asked ce-1 ce-4",
                        "may-stop.py ce-1 ce-4",
                        "stop-daemons.py osd mds",
                        "stop-daemons.py osd mds",
                        "wait-for-peering.py ce-1 ce-4",
                        "may-stop.py ce-1 ce-4",
                        "start-daemons.py mon,mgr,osd,mds",
                        "start-daemons.py mon,mgr,osd,mds",
                        "check-host-back.py ce-1 ce-4",
                        "check-recovered.py {\"health\": []} ce-1 ce-4",
                        "restore.py ce-1 ce-4");
        assertThat(hosts.changes().subList(2, 4)).containsExactlyInAnyOrder("reboot ce-1", "reboot ce-4");
    }

    @Test
    void aBatchIsRefusedUnlessTheRunbookTakesOneAndEachNameIsRight() {
        assertThat(refusal("ceph-stop-host", "ce-1,ce-4")).contains("takes only one node");
        assertThat(refusal(RUNBOOK, "ce-1,osd")).contains("has no node 'osd'");
        assertThat(refusal(RUNBOOK, "ce-1,")).contains("has no node ''");
        assertThat(refusal(RUNBOOK, "ce-1,ce-1")).contains("'ce-1' more than once");
        assertThat(refusal(RUNBOOK, "ce-1,".repeat(601))).contains("3005 characters");
        assertThat(tryToStart(RUNBOOK, Map.of("node", "ce-1,ce-4", "leaveOut", "ce-4"))
                        .message())
                .contains("'ce-4', so it cannot be left out");
    }

    private String refusal(String runbook, String nodes) {
        return tryToStart(runbook, Map.of("node", nodes)).message();
    }

    @Test
    void aWarningThatTheApproverDidNotSeeStopsTheRunBeforeAnyDaemon() {
        hosts.answer("may-stop", WARNING, "An OSD is down.\nobject: osd.4");
        StoryRun run = reboot("ce-1");
        run.asks("Task_ApprovePlan");
        hosts.answer("may-stop", WARNING, "An OSD and a monitor are down.\nobject: osd.4\nobject: mon.ce-2");

        run.approve().failsAt("Task_Prepare").refuses("operator", "skip").answer("abandon");

        run.endsAt("End_RebootAbandoned");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void nooutIsUnsetIfTheHostCannotBeSparedJustBeforeItsOsdsStop() {
        hosts.before("prepare-reboot", () -> hosts.answer("may-stop", CRITICAL, "It is not safe."));

        reboot("ce-2").approve().endsAt("End_HostWasNotRebooted");

        assertThat(hosts.changes()).containsExactly("run prepare-reboot", "run restore");
    }

    @Test
    void aHostThatCannotBeSparedAfterItsPatchIsPutBackWithoutItsReboot() {
        StoryRun run = patchedWhileAMonitorDies();

        run.endsAt("End_HostWasNotRebooted");
        assertThat(hosts.changes()).endsWith("patch ce-2", "run start-daemons", "run restore");
        assertThat(openChanges.findByCluster(hosts.name())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, '', 0", "1, 'object: osd.4', 0", "3, '', 3", "2, 'wait: yes', 30"})
    void aDrainedHostWaitsOnlyForWhatMayPass(int code, String field, int minutes) {
        List<Instant> moments = new ArrayList<>();
        hosts.duringPatch(() -> {
            moments.add(hosts.timeOn("ce-2"));
            hosts.answer("may-stop", code, "It is not safe.\n" + field);
        });
        hosts.before("start-daemons", () -> moments.add(hosts.timeOn("ce-2")));

        start(RUNBOOK, Map.of("node", "ce-2", "patch", true)).approve().endsAt("End_HostWasNotRebooted");

        assertThat(Duration.between(moments.get(0), moments.get(1)).toMinutes()).isEqualTo(minutes);
    }

    @Test
    void aMisspeltNameUnderNotToleratedIsAWarning() {
        saveInventory(inventory()
                .replace(
                        "      stack: ceph\n",
                        "      stack: ceph\n      not-tolerated: [PG_NOT_SCRUBED, PG_NOT_DEEP_SCRUBBED]\n"));

        start(RUNBOOK, Map.of("node", "ce-2")).findings().assertHas(ToleranceCode.NOTHING_TO_REMOVE, "PG_NOT_SCRUBED");
    }

    private StoryRun patchedWhileAMonitorDies() {
        hosts.duringPatch(() -> hosts.answer("may-stop", CRITICAL, "Only 1 of 3 monitors is left.\nobject: mon.ce-2"));
        return start(RUNBOOK, Map.of("node", "ce-2", "patch", true)).approve();
    }

    @Test
    void theHealthCheckOfTheInventoryRunsForThePlanBeforeTheDrainAndAfterTheReturn() {
        hosts.fault("ce-4", Fault.UNHEALTHY);
        StoryRun blocked = start(RUNBOOK, Map.of("node", "ce-4"));
        blocked.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        blocked.endsAt("End_PlanWasRejected");

        hosts.fix("ce-4", Fault.UNHEALTHY);
        StoryRun run = start(RUNBOOK, Map.of("node", "ce-4"));
        run.asks("Task_ApprovePlan");
        hosts.fault("ce-4", Fault.UNHEALTHY);
        StoryRun.Question before = run.approve().failsAt("Task_CheckByCommand");
        assertThat(hosts.changes()).isEmpty();

        hosts.fix("ce-4", Fault.UNHEALTHY);
        time.before("Task_RebootHosts", () -> hosts.fault("ce-4", Fault.UNHEALTHY));
        before.answer("retry");
        StoryRun.Question after = run.failsAt("Task_CheckByCommand");
        assertThat(hosts.changes("reboot")).containsExactly("ce-4");

        hosts.fix("ce-4", Fault.UNHEALTHY);
        after.answer("retry");
        run.endsAt("End_HostIsBack");
    }

    @Test
    void daemonsThatThePatchHasStartedAreStoppedAgain() {
        start(RUNBOOK, Map.of("node", "ce-2", "patch", true)).approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes())
                .containsSequence("run stop-daemons", "patch ce-2", "run stop-daemons", "reboot ce-2");
    }

    @Test
    void aSecondRebootPutsBackWhatAnAbandonedOneHasLeft() {
        hosts.answer("check-flags --only=noout", WARNING, "noout is set on ce-2.");
        hosts.answer("check-daemons", WARNING, "Ceph daemons are stopped.");
        hosts.fault("ce-2", Fault.REFUSES_REBOOT);
        StoryRun first = reboot("ce-2").approve();
        first.failsAt("Task_RebootHosts").answer("abandon");
        first.endsAt("End_RebootAbandoned");
        assertThat(openChanges.findByCluster(hosts.name()))
                .extracting(OpenChange::phrase)
                .containsExactlyInAnyOrder("noout is set", "Ceph daemons are stopped");
        hosts.fix("ce-2", Fault.REFUSES_REBOOT);
        reboot("ce-2").approve().endsAt("End_HostIsBack");

        assertThat(openChanges.findByCluster(hosts.name())).isEmpty();
    }

    @Test
    void aRetryOfTheStopAsksCephAgainAndAnAbortLeadsToTheStartOfTheBatch() {
        hosts.answer("stop-daemons", 1, "osd.0 did not stop.");
        StoryRun run = reboot("ce-1,ce-4").approve();
        StoryRun.Question failure = run.failsAt("Task_StopOsds");
        hosts.fix("stop-daemons");
        hosts.answer("may-stop", CRITICAL, "It is not safe.");

        failure.answer("retry");
        run.failsAt("Task_Prepare");
        run.abort();

        run.endsAt("End_RebootAborted");
        assertThat(hosts.changes()).containsOnly("run prepare-reboot");
        run.next("ceph-start-host").approve().endsAt("End_HostIsBack");
        assertThat(hosts.linesWithoutStatus()).last().asString().contains("restore.py", "ce-1", "ce-4");
    }

    @Test
    void nooutStaysWhileThePgsRecoverAndGoingOnIsNoGoodEnd() {
        hosts.answer("check-recovered", CRITICAL, "3 of 33 PGs have not recovered yet.");
        StoryRun run = reboot("ce-4").approve();
        run.asks(LONG_WAIT);
        assertThat(hosts.changes()).contains("reboot ce-4").doesNotContain("run restore");

        run.force(LONG_WAIT, "proceed");

        run.endsAt("End_StepsWereSkipped");
    }

    @Test
    void noOsdIsStoppedUnlessAHostOfTheBatchNeedsAReboot() {
        Map<String, Object> ifNeeded = Map.of("node", "ce-1,ce-4", "onlyIfNeeded", true);
        start(RUNBOOK, ifNeeded).approve().endsAt("End_NoRebootNeeded");
        assertThat(hosts.changes()).isEmpty();

        hosts.patchByHand("ce-4");
        start(RUNBOOK, ifNeeded).approve().endsAt("End_HostIsBack");
        assertThat(hosts.changes("reboot")).containsExactly("ce-4");
    }

    @Test
    void aChangedPlanNeedsANewApproval() {
        StoryRun run = reboot("ce-4");
        run.asks("Task_ApprovePlan");
        time.pass(PLAN_AGES);
        hosts.fault("ce-4", Fault.CLOCK_SKEW);

        StoryRun.Question again = run.approve().asks("Task_ApprovePlan");

        run.findings().assertHas(HostCode.CLOCK_SKEW);
        again.answerAs("approver", "reject");
        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aCopyOnTheLastOfManyHostsIsNotTakenForAMove() {
        Set<String> copies = Copies.of(hosts, "ledger", "ce-4", "ce-c1");

        start("ceph-reboot-host", Map.of("node", "ce-4")).approve().endsAt("End_HostIsBack");

        assertThat(hosts.changes("halt")).contains("ledger");
        assertThat(copies).containsExactly("ce-4", "ce-c1");
    }

    @Test
    void theStartOfAHostLeavesAnApplicationWhereItHasMoved() {
        Set<String> copies = Copies.of(hosts, "ledger", "ce-4");
        hosts.fault("ce-4", Fault.REFUSES_REBOOT);
        StoryRun run = start("ceph-reboot-host", Map.of("node", "ce-4")).approve();
        run.failsAt("Task_RebootHosts").answer("abandon");
        run.endsAt("End_RebootAbandoned");
        copies.add("ce-c1");

        start("ceph-start-host", Map.of("node", "ce-4")).approve().endsAt("End_HostIsBack");

        assertThat(copies).containsExactly("ce-c1");
    }

    @Test
    void anAbandonedRebootStaysInEffectAndTheWayBackWarns() {
        hosts.fault("ce-4", Fault.IGNORES_SHUTDOWN);
        StoryRun run = reboot("ce-4").approve();

        run.failsAt("Task_RebootHosts", "ce-4").answer("abandon");

        run.endsAt("End_RebootAbandoned");
        assertThat(run.openChanges()).contains("ce-4 reboot");
        start("ceph-start-host", Map.of("node", "ce-4")).findings().assertHas(OpenChangeCode.REBOOT_SENT);
    }
}
