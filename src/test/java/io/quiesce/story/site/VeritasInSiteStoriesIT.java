package io.quiesce.story.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.steps.children.SiteCode;
import io.quiesce.story.StoryInventory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCeph;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The site campus with its Veritas cluster. */
@Tag(Part.STORIES)
class VeritasInSiteStoriesIT extends BatteryStory {

    @Override
    public String inventory() {
        return StoryInventory.USUAL;
    }

    private StoryRun rideOut() {
        StoryRun site = report("campus");
        unattended(site, "its end", () -> !site.isLocked());
        return site;
    }

    @Test
    void aSiteGoesOffOnBatteryWithNobodyAskedAndComesBackWhole() {
        ups.approveInAdvance("cluster=campus");

        StoryRun site = rideOut();

        site.endsAt(OFF);
        assertThat(tasksOfChildren(site)).isEmpty();
        assertThat(hosts.vx.nodes()).allMatch(hosts.vx::hasLeftCleanly).isEqualTo(hosts.vx.off());

        ups.reportBack("campus");
        ups.poll();
        start("site-restart").approve().endsAt("End_SiteIsBack");

        assertThat(hosts.vx.nodes()).allMatch(hosts.vx::isMounted);
        assertThat(hosts.vx.nodesOf(ScriptedVcs.DATABASE)).containsExactly("vb-2");
        assertThat(hosts.vx.runs("batch")).isTrue();
    }

    @Test
    void aHolderIsWaitedForWhileTheOtherClustersGoOff() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.vx.holders().start("vb-1", "tar", "/data/orders");

        StoryRun site = report("campus");
        passUnattended(6);

        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
        assertThat(hosts.vx.changes("leave")).isEmpty();

        hosts.vx.holders().finish("vb-1", "tar");
        untilUnlocked(site);

        site.endsAt(OFF);
        assertThat(hosts.vx.off()).isEqualTo(hosts.vx.nodes());
        assertThat(hosts.vx.holders().cutOff()).isEmpty();
    }

    @Test
    void aStopPastItsPointOfNoReturnMakesWayForTheShutdown() {
        ups.approveInAdvance("cluster=campus" + GO_ON);
        hosts.vx.fault("vb-2", Fault.CFS_DOES_NOT_STOP);
        StoryRun stop = startOn("vx", "vxvm-stop-node", Map.of("node", "vb-2")).approve();
        stop.failsAt("Task_CloseGabPorts");
        hosts.vx.fix("vb-2", Fault.CFS_DOES_NOT_STOP);

        rideOut().endsAt(OFF);

        stop.endsAt("End_StopAbandoned");
        assertThat(hosts.vx.off()).isEqualTo(hosts.vx.nodes());
    }

    @Test
    void aRefusedLayoutStaysOnAndHoldsUpNobody() {
        hosts.vx.disks().exportByNodes(Duration.ZERO);
        ups.approveInAdvance("cluster=campus");

        rideOut().endsAt(OFF);

        assertThat(hosts.vx.changes()).isEmpty();
        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
    }

    @Test
    void aPersonIsWarnedOfARefusedLayout() {
        hosts.vx.disks().exportByNodes(Duration.ZERO);

        StoryRun site = start(SHUTDOWN);

        site.asks(PLAN);
        assertThat(warnings(site)).containsExactly(SiteCode.LAYOUT_STAYS_ON.id());
    }

    @Test
    void anApprovalDoesNotCoverAClusterThatHasGainedItsShutdownSince() {
        saveInventory(super.inventory());
        ups.approveInAdvance("cluster=campus");
        saveInventory(inventory());
        StoryRun leave = startOn("vx", "vxvm-clean-leave", Map.of("node", "vb-1"));
        leave.asks(PLAN);

        assertThat(page("/")).contains("This approval does not cover vx", "Request a new approval");
        rideOut().endsAt(OFF);

        assertThat(hosts.ceph.off()).isEqualTo(ScriptedCeph.SERVERS);
        assertThat(hosts.vx.changes()).isEmpty();
        assertThat(leave.questions()).containsExactly(PLAN);
    }

    @Test
    void aNewApprovalCoversIt() {
        saveInventory(super.inventory());
        ups.approveInAdvance("cluster=campus");
        saveInventory(inventory());

        ups.approveInAdvance("cluster=campus");

        assertThat(page("/")).doesNotContain("does not cover vx");
        rideOut().endsAt(OFF);
        assertThat(hosts.vx.off()).isEqualTo(hosts.vx.nodes());
    }
}
