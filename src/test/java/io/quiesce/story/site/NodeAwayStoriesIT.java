package io.quiesce.story.site;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.ShownFindings;
import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.vms.CopyCode;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Open vStorage over several runs, while ovs-e1 with its guest web01 is stopped or has crashed. */
@Tag(Part.STORIES)
class NodeAwayStoriesIT extends BatteryStory {

    private static final String NODE = "ovs-e1";
    private static final String ALL_OFF = "End_EnvironmentIsOff";
    private static final String ALL_BACK = "End_EnvironmentIsBack";

    @BeforeEach
    void approveInAdvance() {
        ups.approveInAdvance("cluster=ovs" + GO_ON);
    }

    private StoryRun run(String runbook) {
        return startOn("ovs", "open-vstorage-" + runbook, Map.of());
    }

    private void stopNode() {
        startOn("ovs", "open-vstorage-stop-server", Map.of("node", NODE))
                .approve()
                .endsAt("End_ServerIsOff");
    }

    private StoryRun finish(StoryRun shutdown) {
        untilUnlocked(shutdown);
        shutdown.endsAt(ALL_OFF);
        assertThat(hosts.ovs.off()).containsAll(ScriptedOpenVStorage.STORAGE_NODES);
        ups.reportBack("ovs");
        return shutdown;
    }

    private static List<String> dataWarnings(StoryRun run) {
        return run.column(
                "select sentences from caution where kind = 'WARNING' and cleared_at is null and root_id = ?");
    }

    @Test
    void aStoppedNodeDoesNotHoldUpTheShutdownOnBattery() {
        stopNode();

        StoryRun shutdown = finish(report("ovs"));

        assertThat(dataWarnings(shutdown)).isEmpty();
        assertThat(shutdown.ending()).doesNotContain("volume");
    }

    @Test
    void theSecondRestartBringsTheNodeBackWithItsGuestAndItsVolume() {
        stopNode();
        StoryRun shutdown = run("shutdown");
        shutdown.findings().assertHas(ShutdownCode.FLUSHED_BEFORE, "vpool1/ovs-e1");
        finish(shutdown.approve());

        run("restart").approve().endsAt(ALL_BACK);
        startOn("ovs", "open-vstorage-restart", Map.of("leaveOut", NODE))
                .approve()
                .endsAt(ALL_BACK);
        assertThat(hosts.ovs.off()).containsExactly(NODE);

        hosts.ovs.fault(NODE, Fault.STOPPED_VOLUME);
        StoryRun later = run("restart");
        later.findings().assertHas(RestartCode.BROUGHT_BACK);
        later.findings().assertLacks(RestartCode.GUESTS_STAY_OFF);
        StoryRun.Question aboutVolume = later.approve().asks("Task_ResolveServices");
        hosts.ovs.fix(NODE, Fault.STOPPED_VOLUME);
        aboutVolume.answer("retry");
        later.endsWithoutLossAt(ALL_BACK);
        assertThat(hosts.ovs.runs("web01")).isTrue();
    }

    @Test
    void theFirstRestartIncludesANodeThatIsOnAgain() {
        stopNode();
        finish(report("ovs"));
        hosts.ovs.switchOnByHand(NODE);

        run("restart").approve().endsWithoutLossAt(ALL_BACK);

        assertThat(hosts.ovs.runs("web01")).isTrue();
    }

    @Test
    void aRestartCannotLeaveOutANodeThatAnswers() {
        startOn("ovs", "open-vstorage-restart", Map.of("leaveOut", NODE))
                .findings()
                .assertBlocks(RestartCode.CANNOT_BE_LEFT_OUT);
    }

    @Test
    void aRestartWarnsOfAnAutostartGuestThatRunsElsewhere() {
        hosts.ovs.rewriteOutput(NODE, "Autostart: disable", "Autostart: enable");
        stopNode();
        hosts.ovs.rewriteOutput("ovs-m1", "db01", "web01");

        run("restart").findings().assertHas(CopyCode.STARTS_AT_BOOT, "web01", ANY + "ovs-m1" + ANY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFlushNoLongerCountsOnceTheNodeOrTheVolumeWasSeenRunning(boolean isNodeSeen) {
        stopNode();
        if (isNodeSeen) {
            hosts.ovs.switchOnByHand(NODE);
            hosts.ovs.fault(NODE, Fault.STOPPED_VOLUME);
        } else {
            hosts.ovs.failOver(NODE, "ovs-e2");
        }
        StoryRun probe = run("shutdown");
        probe.asks(PLAN).answer("reject");
        untilUnlocked(probe);
        hosts.ovs.cutPower(isNodeSeen ? NODE : "ovs-e2");

        assertThat(dataWarnings(finish(report("ovs"))))
                .singleElement()
                .asString()
                .contains("vpool1/ovs-e1");
    }

    @Test
    void theFlushNoLongerCountsOnceAnotherNodeHasCrashedThatMayHaveTakenTheVolumeOver() {
        stopNode();
        hosts.ovs.failOver(NODE, "ovs-e2");
        hosts.ovs.cutPower("ovs-e2");

        StoryRun shutdown = finish(report("ovs"));
        run("restart").approve().endsAt(ALL_BACK);
        assertThat(dataWarnings(shutdown)).anyMatch(warning -> warning.contains("vpool1/ovs-e1"));

        run("restart").approve().endsAt(ALL_BACK);
        assertThat(dataWarnings(shutdown)).isEmpty();
    }

    @Test
    void theRestartThatBringsBackACrashedNodeSaysThatItsGuestsStayOff() {
        hosts.ovs.cutPower(NODE);
        finish(report("ovs"));
        StoryRun first = run("restart");
        first.findings().assertLacks(RestartCode.GUESTS_STAY_OFF);
        first.approve().endsAt(ALL_BACK);

        run("restart").findings().assertHas(RestartCode.GUESTS_STAY_OFF);
    }

    @Test
    void aNodeThatIsSwitchedOnAfterThePlanStopsTheFlush() {
        stopNode();
        StoryRun shutdown = run("shutdown");
        shutdown.asks(PLAN);
        hosts.ovs.switchOnByHand(NODE);

        shutdown.approve().failsAt("Task_BeginFlush", "vpool1/ovs-e1");
    }

    @Test
    void afterASecondFailureDuringTheRestartTheNextRestartBringsAllBack() {
        finish(report("ovs"));
        time.pass(Duration.ofMinutes(2));
        StoryRun restart = run("restart").approve();
        List.of(NODE, "ovs-e2").forEach(node -> hosts.ovs.fault(node, Fault.IGNORES_POWER_ON));
        restart.until("the masters", () -> ScriptedOpenVStorage.MASTERS.stream().allMatch(hosts.ovs::isUp));

        ups.report("ovs");
        untilUnlocked(restart);
        assertThat(hosts.ovs.off()).containsAll(ScriptedOpenVStorage.STORAGE_NODES);
        ups.reportBack("ovs");
        List.of(NODE, "ovs-e2").forEach(node -> hosts.ovs.fix(node, Fault.IGNORES_POWER_ON));

        StoryRun next = run("restart");
        next.findings().assertLacks(RestartCode.UNFLUSHED).assertLacks(RestartCode.LEFT_ALONE);
        next.approve().endsAt(ALL_BACK);
        assertThat(List.of("db01", "web01")).allMatch(hosts.ovs::runs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void goOnPassesACrashedNodeAndNamesItsVolumesUntilTheyAreInTheBackend(boolean isBeforePlan) {
        hosts.ovs.fault(NODE, Fault.FROZEN_FLUSH);
        if (isBeforePlan) {
            hosts.ovs.cutPower(NODE);
        }
        StoryRun shutdown = report("ovs");
        shutdown.passes("Task_BeginFlush");
        hosts.ovs.cutPower(NODE);

        finish(shutdown);

        assertThat(shutdown.ending()).contains("1 volume is unverified");
        assertThat(dataWarnings(shutdown))
                .singleElement()
                .asString()
                .startsWith(NODE)
                .contains("Do not wipe or replace its disks", "DTL");
        hosts.ovs.fix(NODE, Fault.FROZEN_FLUSH);
        for (int restarts = isBeforePlan ? 2 : 1; restarts > 0; restarts--) {
            StoryRun restart = run("restart");
            restart.findings().assertHas(RestartCode.UNFLUSHED, NODE, ShownFindings.ANY);
            restart.approve().endsAt(ALL_BACK);
        }
        assertThat(dataWarnings(shutdown)).isEmpty();
    }

    @Test
    void aVolumeThatHasFailedOverIsFlushedFirst() {
        hosts.ovs.fault(NODE, Fault.DEAF_GUESTS);
        StoryRun shutdown = report("ovs");
        shutdown.passes("Task_AskVirtualMachinesToStop");
        hosts.ovs.cutPower(NODE);
        hosts.ovs.failOver(NODE, "ovs-e2");

        assertThat(dataWarnings(finish(shutdown))).isEmpty();
        assertThat(hosts.ovs.writes.isUnflushed(NODE)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatIsMerelySilentKeepsTheOthersOn(boolean isBeforePlan) {
        hosts.ovs.fault(NODE, isBeforePlan ? Fault.UNREACHABLE : Fault.FROZEN_FLUSH);
        report("ovs");
        passUnattended(1);
        hosts.ovs.fault(NODE, Fault.UNREACHABLE);

        passUnattended(3);

        assertThat(hosts.ovs.off()).isEmpty();
    }

    @Test
    void aVolumeThatFailsOverJustBeforeThePowerOffIsStillFlushed() {
        hosts.ovs.cutPower(NODE);
        hosts.ovs.fault("ovs-e2", Fault.INHIBITOR);
        StoryRun shutdown = report("ovs");
        shutdown.passes("Task_DeleteSnapshots");

        hosts.ovs.failOver(NODE, "ovs-e2");
        hosts.ovs.fix("ovs-e2", Fault.INHIBITOR);

        assertThat(dataWarnings(finish(shutdown))).isEmpty();
        assertThat(hosts.ovs.writes.isUnflushed(NODE)).isFalse();
    }
}
