package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.steps.machines.EngineHost;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** On battery, the guest web01 on ovs-e1 does not stop, or Quiesce runs inside the cluster. */
@Tag(Part.STORIES)
class LastGuestStoriesIT extends BatteryStory {

    private static final String QUESTION = "Task_DecideLongVmDrain";

    private EngineHost engine;
    private Set<String> realIds;

    @BeforeEach
    void rememberOwnMachine(ApplicationContext beans) {
        engine = beans.getBean(EngineHost.class);
        realIds = engine.ids();
    }

    @AfterEach
    void restoreOwnMachine() {
        runOn(realIds);
    }

    private void runOn(Set<String> ids) {
        ReflectionTestUtils.setField(engine, "ids", ids);
    }

    private void runInGuest() {
        String uuid = "00112233-4455-6677-8899-aabbccddeeff";
        hosts.ovs.rewriteOutput("ovs-e1", "(.*)Name: web01", "$0\n$1UUID: " + uuid);
        runOn(Set.of(uuid));
    }

    private StoryRun waitsWithAllElseFlushed() {
        ups.approveInAdvance("cluster=ovs" + GO_ON);
        StoryRun run = report("ovs");
        run.asks(QUESTION);
        assertThat(ScriptedOpenVStorage.STORAGE_NODES)
                .filteredOn(hosts.ovs.writes::isUnflushed)
                .containsExactly("ovs-e1");
        assertThat(hosts.ovs.off()).isEmpty();
        return run;
    }

    @Test
    void flushesWhileTheQuestionIsOpenAndAgainAfterTheLastGuest() {
        hosts.ovs.fault("ovs-e1", Fault.DEAF_GUESTS);
        StoryRun run = waitsWithAllElseFlushed();

        hosts.ovs.stopWorkload("web01");

        run.endsAt("End_EnvironmentIsOff");
        assertThat(hosts.ovs.writes.isUnflushed("ovs-e1")).isFalse();
        assertThat(hosts.ovs.snapshotsLeft()).isEmpty();
    }

    @Test
    void afterAnEmptyBatteryTheRestartSaysWhatWasFlushed() {
        hosts.ovs.fault("ovs-e1", Fault.DEAF_GUESTS);
        StoryRun run = waitsWithAllElseFlushed();

        assertThat(restartPlanAfterEmptyBattery(run))
                .contains("It had flushed 4 volumes", "before it had flushed 1 volume: web01.raw");
    }

    @Test
    void whileAnNfsClientIsConnectedNoVolumeCountsAsFlushed() {
        hosts.ovs.fault("ovs-e1", Fault.DEAF_GUESTS);
        ups.approveInAdvance("cluster=ovs" + GO_ON);
        StoryRun run = report("ovs");
        unattended(
                run,
                "the first guest's shutdown",
                () -> !hosts.ovs.changes("vm-shutdown").isEmpty());

        hosts.ovs.rewriteOutput("ovs-e2", "@nfs 0", "$0\n|090200C0:0300");
        run.asks(QUESTION);

        assertThat(restartPlanAfterEmptyBattery(run))
                .contains("before it had flushed 5 volumes")
                .doesNotContain("It had flushed");
    }

    private String restartPlanAfterEmptyBattery(StoryRun shutdown) {
        hosts.ovs.nodes().forEach(hosts.ovs::rebootByHand);
        passUnattended(2);
        shutdown.abort();
        untilUnlocked(shutdown);
        return startOn("ovs", "open-vstorage-restart", Map.of())
                .asks(PLAN)
                .shows("planView")
                .toString();
    }

    @Test
    void onMainsNothingIsFlushedBeforeTheLastGuest() {
        hosts.ovs.fault("ovs-e1", Fault.DEAF_GUESTS);

        startOn("ovs", "open-vstorage-shutdown", Map.of("drainLimit", "PT1M"))
                .approve()
                .asks(QUESTION);

        assertThat(hosts.ovs.changes("snapshot")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"shutdown,", "reboot-node, ovs-e1"})
    void aPlanThatWouldStopQuiescesOwnGuestIsBlocked(String runbook, String node) {
        runInGuest();

        startOn("ovs", "open-vstorage-" + runbook, node == null ? Map.of() : Map.of("node", node))
                .findings()
                .assertBlocks(ShutdownCode.VM_RUNS_QUIESCE, "web01");
    }

    @Test
    void goOnTreatsQuiescesOwnGuestLikeOneThatDoesNotStop() {
        runInGuest();

        StoryRun run = waitsWithAllElseFlushed();
        run.force(QUESTION, "destroy");
        run.passes("Task_DestroyVirtualMachines");

        assertThat(hosts.ovs.changes()).contains("vm-shutdown db01").noneMatch(change -> change.endsWith("web01"));
    }

    @ParameterizedTest
    @CsvSource({"ovs, ovs-m1, ovs-m3", "ceph, ce-1, ce-2", "hosts, db-1, db-2"})
    void goOnLeavesOnlyQuiescesOwnNodeOn(String cluster, String own, String other) {
        runOn(Set.of(ScriptedCluster.machineId(own)));
        ups.approveInAdvance("cluster=" + cluster + GO_ON);

        StoryRun run = report(cluster);
        untilUnlocked(run);

        assertThat(run.ending()).contains("1 node was not powered off");
        assertThat(Stream.of(hosts.apps, hosts.ceph, hosts.ovs).flatMap(each -> each.off().stream()))
                .contains(other)
                .doesNotContain(own);
    }
}
