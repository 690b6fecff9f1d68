package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.steps.children.SiteCode;
import io.quiesce.steps.machines.HostCode;
import io.quiesce.steps.support.BatteryCode;
import io.quiesce.steps.support.LeaveOutCode;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The power fails, and the plan of the shutdown is not clean. */
@Tag(Part.STORIES)
class NotReadyStoriesIT extends BatteryStory {

    private static final String CLIENT = "Not in the inventory\nobject: vms/ledger on elsewhere";

    @Test
    void goOnLeavesADeadHostOutAndSaysSoInTheRecordAndTheRestart() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.apps.cutPower("db-2");
        hosts.ceph.answer("check-health", 1, "HEALTH_WARN: clock skew");

        StoryRun site = report("campus");
        untilUnlocked(site);

        site.endsAt(OFF);
        assertThat(hosts.changedClusters()).startsWith("hosts", "hosts").contains("ceph", "ovs");
        assertThat(site.column(
                                "select comment_text from audit_event join child_run on child_id = run_id where parent_id = ?")
                        .toString())
                .contains("Accepted on behalf of both: db-2: This node is left out", "clock skew");
        ups.reportBack("campus");
        StoryRun restart = start("site-restart");
        restart.findings()
                .assertHas(BatteryCode.ACCEPTED, ShownFindings.ANY, "This node is left out" + ShownFindings.ANY);
        restart.findings().assertHas(BatteryCode.ACCEPTED, ShownFindings.ANY, "Health: HEALTH_WARN: clock skew.");
    }

    @Test
    void aBlockedShutdownIsRefusedWithItsCauseAndPlannedAfreshOnceAMinute() {
        ups.approveInAdvance("cluster=campus&cluster=ceph");
        hosts.apps.fault("db-2", Fault.UNREACHABLE);
        StoryRun first = report("campus");
        first.asks(PLAN);
        ups.poll();
        assertThat(ups.stateAfterReport("ceph")).isEqualTo("refused");
        int alarms = alarms(first).size();

        JsonNode outcome = ups.report("campus");
        assertThat(outcome.path("state").asText()).isEqualTo("refused");
        assertThat(outcome.path("text").asText()).contains("db-2", "does not answer");
        assertThat(ups.stateAfterReport("ceph")).isEqualTo("refused");
        ups.poll();
        assertThat(first.questions()).containsExactly(PLAN);
        assertThat(alarms(first)).hasSize(alarms);

        hosts.apps.fix("db-2", Fault.UNREACHABLE);
        time.pass(Duration.ofMinutes(1));
        assertThat(ups.stateAfterReport("campus")).isEqualTo("refused");
        StoryRun second = holderOf("campus");
        assertThat(ups.report("campus").path("repeat").asBoolean()).isTrue();

        first.endsAt("End_PlanWasRejected");
        second.endsAt(OFF);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ceph", "campus"})
    void aWarningThatItsCheckCallsANoteOnBatteryAsksNobody(String name) {
        ups.approveInAdvance("cluster=" + name);
        hosts.ceph.answer("check-health", 1, "A pool is nearly full.\nbattery: note");

        untilUnlocked(report(name));

        assertThat(hosts.ceph.off()).contains("ce-1", "ce-2", "ce-3");
    }

    @Test
    void aNoteOnBatteryPassesAGateAlthoughThePlanLackedIt() {
        ups.approveInAdvance("cluster=ceph");
        StoryRun run = startOn("ceph", "ceph-shutdown", Map.of());
        run.asks(PLAN);
        hosts.ceph.answer("check-health", 1, "A pool is nearly full.\nbattery: note");
        run.approve()
                .until(
                        "three tries of the gate",
                        () -> Collections.frequency(hosts.ceph.lines(), "check-health.py") > 3);
        assertThat(hosts.ceph.environment()).doesNotContainKey("QUIESCE_ON_BATTERY");

        report("ceph");

        unattended(run, "a host that is off", () -> !hosts.ceph.off().isEmpty());
        assertThat(hosts.ceph.environment()).containsEntry("QUIESCE_ON_BATTERY", "yes");
    }

    private void withoutRoot() {
        hosts.apps.fault("db-1", Fault.NOT_ROOT);
        hosts.ceph.fault("ce-2", Fault.NOT_ROOT);
        hosts.ovs.fault("ovs-e1", Fault.NOT_ROOT);
    }

    @ParameterizedTest
    @CsvSource({
        "hosts, hosts-shutdown,",
        "ceph, ceph-shutdown,",
        "ceph, ceph-stop-host, ce-2",
        "ovs, open-vstorage-shutdown,"
    })
    void aHostWithoutRootBlocksWhileThePowerIsOn(String cluster, String runbook, String node) {
        withoutRoot();

        StoryRun run = startOn(cluster, runbook, node == null ? Map.of() : Map.of("node", node));

        run.findings().assertHas(HostCode.MAY_NOT_SHUT_DOWN);
        run.asks(PLAN).refuses("operator", "approve");
    }

    @Test
    void aServerWithoutRootIsNotStopped() {
        withoutRoot();

        StoryRun run = startOn("ovs", "open-vstorage-stop-server", Map.of("node", "ovs-e1"));

        run.endsAt("End_ServerWasKeptOnline");
        assertThat(run.notes()).anyMatch(note -> note.contains(HostCode.MAY_NOT_SHUT_DOWN.text()));
    }

    @Test
    void aBackendNodeThatStaysOnNeedsNoRoot() {
        hosts.ovs.fault("ovs-b1", Fault.NOT_ROOT);

        startOn("ovs", "open-vstorage-shutdown", Map.of()).findings().assertLacks(HostCode.MAY_NOT_SHUT_DOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", GO_ON})
    void onBatteryAHostWithoutRootIsDrainedAndOnlyItStaysOn(String ifNotReady) {
        ups.approveInAdvance("cluster=campus" + ifNotReady);
        withoutRoot();
        assertThat(outlook()).contains("hosts unattended", "ceph unattended", "ovs unattended");

        StoryRun site = report("campus");
        untilUnlocked(site);

        site.endsAt(OFF);
        assertThat(site.ending()).contains("3 nodes were not powered off");
        assertThat(hosts.apps.changes()).containsExactly("halt ledger", "shutdown db-2");
        assertThat(hosts.ceph.off()).contains("ce-1", "ce-3").doesNotContain("ce-2");
        assertThat(hosts.ovs.off()).containsExactly("ovs-e2", "ovs-m1", "ovs-m2", "ovs-m3");
        assertThat(hosts.ovs.changes()).contains("vm-shutdown web01", "snapshot ovs-e1");
    }

    @Test
    void aShutdownThatWasSentBeforeIsOnlyANoteOnBattery() {
        hosts.apps.nodes().forEach(node -> hosts.apps.fault(node, Fault.IGNORES_SHUTDOWN));
        StoryRun first = startOn("hosts", "hosts-shutdown", Map.of()).approve();
        first.failsAt("Task_WaitUntilHostsAreOff").answer("abandon");
        first.endsAt("End_ShutdownAbandoned");
        hosts.apps.nodes().forEach(node -> hosts.apps.fix(node, Fault.IGNORES_SHUTDOWN));
        ups.approveInAdvance("cluster=campus");

        StoryRun site = report("campus");
        untilUnlocked(site);

        site.endsAt(OFF);
        assertThat(warnings(site)).contains(OpenChangeCode.SHUTDOWN_SENT.id());
    }

    @Test
    void aRebootThatWasSentBeforeIsOnlyANoteOnBattery() {
        hosts.apps.fault("db-1", Fault.IGNORES_SHUTDOWN);
        StoryRun reboot =
                startOn("hosts", "hosts-reboot-host", Map.of("node", "db-1")).approve();
        reboot.failsAt("Task_RebootHosts").answer("abandon");
        reboot.endsAt("End_RebootAbandoned");
        hosts.apps.fix("db-1", Fault.IGNORES_SHUTDOWN);
        ups.approveInAdvance("cluster=campus");

        StoryRun site = report("campus");
        untilUnlocked(site);

        site.endsAt(OFF);
        assertThat(warnings(site)).contains(OpenChangeCode.REBOOT_SENT.id());
    }

    @Test
    void aFailedPatchIsOnlyANoteOnBatteryAndStaysOpen() {
        hosts.apps.fault("db-1", Fault.PATCH_FAILS);
        StoryRun patch = startOn("hosts", "hosts-reboot-host", Map.of("node", "db-1", "patch", true))
                .approve();
        patch.failsAt("Task_PatchHosts").answer("abandon");
        patch.endsAt("End_RebootAbandoned");
        ups.approveInAdvance("cluster=campus");

        StoryRun site = report("campus");
        untilUnlocked(site);

        site.endsAt(OFF);
        assertThat(warnings(site)).contains(OpenChangeCode.PATCH_FAILED.id());
        assertThat(patch.openChanges()).contains("db-1 failed-patch");
    }

    /** A plan that release 1.1.0 made lacks these warnings in the same way. */
    @ParameterizedTest
    @CsvSource({
        "ovs, open-vstorage-shutdown, 16, End_EnvironmentIsOff",
        "campus, site-shutdown, 0, End_SiteIsOff",
        "campus, site-shutdown, 16, End_SiteIsOff"
    })
    void aNoteOnBatteryThatTheApprovedPlanLacksAsksNobody(String name, String runbook, int minutes, String end) {
        StoryRun run = startOn(name, runbook, Map.of());
        run.asks(PLAN);
        time.pass(Duration.ofMinutes(minutes));
        hosts.ovs.rewriteOutput("ovs-e1", "Persistent: yes", "Persistent: no");
        hosts.ovs.fault("ovs-e1", Fault.NOT_ROOT);
        ups.report(name);

        run.approve().endsAt(end);

        assertThat(hosts.ovs.off()).containsExactly("ovs-e2", "ovs-m1", "ovs-m2", "ovs-m3");
    }

    @Test
    void aNoteOnBatteryIsAWarningAgainOnceThePowerIsBack() {
        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);
        ups.approveInAdvance("cluster=campus");
        StoryRun site = report("campus");
        StoryRun.Question failure = runOf(site, "hosts").asks("Task_ResolveFailure");
        hosts.ovs.rewriteOutput("ovs-e1", "Persistent: yes", "Persistent: no");
        hosts.apps.fix("db-1", Fault.APPLICATION_DOES_NOT_STOP);

        ups.reportBack("campus");
        failure.answer("retry");
        runOf(site, "hosts")
                .asks("Task_ResolveFailure")
                .because(StepFailureReason.POWER_IS_BACK)
                .answer("retry");

        assertThat(runOf(site, "ovs").asks(PLAN).shows("planView").toString()).contains("web01 is transient");
    }

    @Test
    void aPlanThatAPersonHasClaimedStays() {
        ups.approveInAdvance("cluster=hosts");
        hosts.apps.fault("db-2", Fault.UNREACHABLE);
        StoryRun run = report("hosts");
        run.asks(PLAN);
        String task = run.column("select id_ from act_ru_task where proc_inst_id_ = ?")
                .get(0);
        new Desk(port, "operator").post("/engine-rest/task/%s/claim".formatted(task), Map.of("userId", "operator"));
        time.pass(Duration.ofMinutes(2));

        assertThat(ups.report("hosts").path("text").asText()).contains("is waiting for an answer");
        assertThat(run.questions()).containsExactly(PLAN);
    }

    @Test
    void goOnAcceptsNoClientAndTheOtherClusterOfTheTierGoesDown() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.ceph.answer("check-unknown-clients", 1, CLIENT);

        StoryRun site = report("campus");
        unattended(site, "Open vStorage to go off", () -> hosts.ovs.off().contains("ovs-m1"));

        assertThat(hosts.ceph.changes()).isEmpty();
        assertThat(ups.report("campus").path("text").asText()).contains("The plan for ceph", "vms/ledger");
        hosts.ceph.fix("check-unknown-clients");
        untilUnlocked(site);
        site.endsAt(OFF);
    }

    @Test
    void goOnAcceptsNoVolumeThatCannotBeFlushed() {
        ups.approveInAdvance("cluster=ovs" + GO_ON);
        hosts.ovs.fault("ovs-m1", Fault.HALTED_VOLUME);

        report("ovs").asks(PLAN);

        assertThat(ups.report("ovs").path("text").asText()).contains("cannot be flushed");
        assertThat(hosts.ovs.changes()).isEmpty();
    }

    @Test
    void theNextTierBeginsAtTheLastMoment() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        jdbc.sql("insert into run_time values ('ceph', 'ceph-shutdown', 90), ('ovs', 'open-vstorage-shutdown', 60)")
                .update();
        hosts.apps.fault("db-1", Fault.APPLICATION_DOES_NOT_STOP);

        StoryRun site = report("campus");
        time.pass(Duration.ofSeconds(1));
        time.pass(Duration.ofSeconds(465));
        assertThat(hosts.ceph.changes()).isEmpty();
        time.pass(Duration.ofSeconds(20));

        assertThat(hosts.ceph.changes()).isNotEmpty();
        assertThat(site.notes()).anyMatch(note -> note.startsWith("ceph: An earlier tier has not finished"));
    }

    @Test
    void aSilentClusterIsLeftOutAndNotCountedAsOff() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.apps.nodes().forEach(node -> hosts.apps.fault(node, Fault.UNREACHABLE));

        StoryRun site = report("campus");
        untilUnlocked(site);

        site.endsAt("End_ClustersAreLeft");
        assertThat(site.column("select comment_text from audit_event where run_id = ?")
                        .toString())
                .contains("It is not known to be off.");
        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
        start("site-restart").findings().assertHas(BatteryCode.SKIPPED, site.id());
    }

    @Test
    void aHostThatIsProvedOffIsAWarningAndASilentOneBlocks() {
        hosts.apps.cutPower("db-2");
        hosts.ceph.fault("ce-2", Fault.UNREACHABLE);

        StoryRun halfOff = startOn("hosts", "hosts-shutdown", Map.of());

        halfOff.findings().assertHas(LeaveOutCode.NODE_OFF, ShownFindings.ANY);
        halfOff.approve().endsAt("End_HostsAreOff");
        assertThat(hosts.apps.off()).containsExactly("db-1", "db-2");
        startOn("ceph", "ceph-shutdown", Map.of()).findings().assertHas(HostCode.NO_ANSWER, ShownFindings.ANY);
    }

    @Test
    void aClusterThatIsOffCountsAsDoneForAPersonTooAndOneThatStaysOnIsAWarning() {
        ScriptedCeph.SERVERS.forEach(hosts.ceph::cutPower);
        assertThat(ups.stateAfterReport("ceph")).isEqualTo("off");

        StoryRun site = start(SHUTDOWN);

        site.findings().assertHas(SiteCode.OFF_ALREADY);
        assertThat(warnings(site)).containsExactly(SiteCode.STAYS_ON.id());
        assertThat(lockedClusters()).doesNotContain("vx");
        site.approve().endsAt(OFF);
        assertThat(hosts.changedClusters()).doesNotContain("ceph");
    }

    @Test
    void anUnknownChoiceIsRefused() {
        Desk.Answer answer =
                new Desk(port, "operator").post("/in-advance?cluster=ceph&reason=x&ifNotReady=force", null);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.message()).contains("force", "ask or go-on");
    }

    @Test
    void theOutlookNamesWhoWouldWaitAndPeopleAreToldWhenItGetsWorse() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.apps.cutPower("db-2");
        assertThat(outlook()).containsExactly("hosts unattended", "ceph unattended", "ovs unattended", "vx untouched");
        assertThat(messages()).isZero();

        hosts.ceph.answer("check-unknown-clients", 1, CLIENT);
        time.pass(Duration.ofHours(1));

        assertThat(outlook()).containsExactly("hosts unattended", "ceph waits", "ovs unattended", "vx untouched");
        assertThat(page("/")).contains("ceph waits for an answer.", "vms/ledger", "Accepted warnings: db-2");
        time.pass(Duration.ofHours(1));
        outlook();
        assertThat(messages()).isOne();
    }

    @Test
    void withAskOneDeadHostMakesTheWholeSiteWait() {
        ups.approveInAdvance("cluster=campus");
        hosts.apps.cutPower("db-2");

        assertThat(outlook()).containsExactly("hosts waits", "ceph waits", "ovs waits", "vx untouched");
    }

    private List<String> outlook() {
        ups.startOutlook();
        time.runUntil(() -> jdbc.sql("select * from read_only_run where ended_at is null")
                .query()
                .listOfRows()
                .isEmpty());
        List<String> fates = new ArrayList<>();
        ups.readiness("campus")
                .at("/outlook/clusters")
                .forEach(fate -> fates.add(fate.path("cluster").asText() + " "
                        + fate.path("course").asText()));
        return fates;
    }

    private long messages() {
        return jdbc.sql("select count(*) from matter where kind = 'MESSAGE'")
                .query(Long.class)
                .single();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void goOnWaitsTwoMinutesForAHostThatPenalisesUs(boolean isLifted) {
        ups.approveInAdvance("cluster=hosts" + GO_ON);
        hosts.apps.fault("db-1", Fault.PENALTY);
        report("hosts").asks(PLAN);
        ups.poll();

        passUnattended(1);
        assertThat(hosts.apps.off()).isEmpty();
        if (isLifted) {
            hosts.apps.fix("db-1", Fault.PENALTY);
        }
        passUnattended(4);

        assertThat(hosts.apps.off()).isEqualTo(isLifted ? List.of("db-1", "db-2") : List.of("db-2"));
    }
}
