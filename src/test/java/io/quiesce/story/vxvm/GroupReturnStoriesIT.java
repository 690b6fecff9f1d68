package io.quiesce.story.vxvm;

import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Dependency;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A group with mounts stops on vb-1, which stays in the cluster, or is left where it runs. */
@Tag(Part.STORIES)
class GroupReturnStoriesIT extends DatabaseGroupStory {

    private static final String BATCH =
            "        - { name: batch, running: batch status, halt: batch stop, start: batch start }\n";

    private void addApplication(String name) {
        saveInventory(inventory().replace(BATCH, BATCH + BATCH.replace("batch", name)));
    }

    private StoryRun rejoinAndKeepGroups() {
        return start("vxvm-rejoin", Map.of("node", "vb-2", "movedGroups", "stay"));
    }

    @Test
    void theRejoinWarnsOfABackupAndWaitsForItWhileTheGroupRuns() {
        addSales();
        leave().approve().endsAt(LEFT);
        hosts.holders().start("vb-1", "tar", "/sales/orders");
        StoryRun run = rejoin();
        run.findings().assertHas(VcsCode.USED_ON_PEER);

        run.approve().asks(BUSY_MOUNTS);
        assertThat(hosts.nodesOf("sales")).containsExactly("vb-1");
        hosts.holders().finish("vb-1", "tar");

        run.endsWithoutLossAt(BACK);
        assertThat(hosts.nodesOf("sales")).containsExactly("vb-2");
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void twoPeopleMayForceTheWayBack() {
        addSales();
        leave().approve().endsAt(LEFT);
        hosts.holders().start("vb-1", "tar", "/sales/orders");
        StoryRun run = rejoin().approve();

        run.force(BUSY_MOUNTS, "offline-anyway");

        run.endsAt(BACK);
        assertThat(hosts.holders().cutOff()).containsExactly("tar vb-1");
    }

    @Test
    void aGroupThatAnAbandonedRejoinHalfStoppedReturnsWithTheNext() {
        addSalesWithUnknownProgram();
        leave().approve().endsAt(LEFT);
        hosts.holders().start("vb-1", "tar", "/sales/orders");
        StoryRun first = rejoin().approve();
        first.asks(BUSY_MOUNTS).answer("abandon");
        first.endsAt("End_NodeIsBackWithoutItsGroups");
        assertThat(first.column("select phrase from open_change where root_id = ?"))
                .contains("the service group sales is half stopped on vb-1");

        hosts.holders().finish("vb-1", "tar");
        StoryRun second = offeredRejoin(first).approve();

        second.endsAt(BACK);
        assertThat(hosts.nodesOf("sales")).containsExactly("vb-2");
        assertThat(second.openChanges()).isEmpty();
    }

    @Test
    void onlyTheApplicationThatUsesTheMountsStopsOnThePeerAndStartsAgain() {
        addApplication("collector");
        addSales();
        Set<String> collector = hosts.holders().application("collector", "/sales/spool");
        leave().approve().endsAt(LEFT);
        collector.add("vb-1");
        StoryRun run = rejoin();
        run.findings().assertHas(VcsCode.PEER_APPLICATION, "sales", "vb-1").assertLacks(VcsCode.USED_ON_PEER);

        run.approve().endsWithoutLossAt(BACK);

        assertThat(changesOf("collector", "sales").toString())
                .containsSubsequence("halt collector", "salesd vb-1", "online sales vb-2", "start collector");
        assertThat(collector).containsExactly("vb-1");
        assertThat(run.openChanges()).isEmpty();
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void aRebootForeseesThatAnApplicationWillUseTheMountsOnThePeer() {
        addApplication("collector");
        addSales();
        Set<String> collector = hosts.holders().application("collector", "/sales/spool", "vb-1", "vb-2");
        StoryRun run = start("vxvm-reboot-node", Map.of("node", "vb-2"));
        run.findings().assertHas(VcsCode.PEER_APPLICATION, "sales", "vb-1");

        run.approve().endsWithoutLossAt(BACK);

        assertThat(collector).containsExactlyInAnyOrder("vb-1", "vb-2");
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void aParentWithMountsOnThePeerIsDrainedThereInALeave() {
        addApplication("collector");
        hosts.failoverGroup("web")
                .mount("/web")
                .program("httpd", "/web/log")
                .requires(DATABASE, Dependency.ONLINE_GLOBAL_FIRM)
                .onlineOn("vb-1");
        Set<String> collector = hosts.holders().application("collector", "/web/spool", "vb-1");
        hosts.holders().start("vb-1", "tar", "/web/log");
        StoryRun run = leave().approve();

        run.asks(BUSY_MOUNTS);
        assertThat(hosts.changes()).isEmpty();
        hosts.holders().finish("vb-1", "tar");

        run.endsWithoutLossAt(LEFT);
        assertThat(hosts.changes().toString())
                .containsSubsequence(
                        "halt collector",
                        "httpd vb-1",
                        "offline web vb-1",
                        "switch oradb vb-1",
                        "online web vb-1",
                        "start collector");
        assertThat(collector).containsExactly("vb-1");
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void anApplicationThatAnAbortLeftStoppedOnThePeerStartsWithTheRejoin() {
        addApplication("collector");
        hosts.failoverGroup("web")
                .mount("/web")
                .program("httpd", "Apache", "httpd", "www", "/web/log")
                .requires(DATABASE, Dependency.ONLINE_GLOBAL_FIRM)
                .onlineOn("vb-1");
        Set<String> collector = hosts.holders().application("collector", "/web/spool", "vb-1");
        hosts.holders().start("vb-1", "tar", "/web/log");
        StoryRun run = leave().approve();
        run.asks(BUSY_MOUNTS);
        run.abort();
        run.endsAt("End_LeaveWasAborted");
        assertThat(collector).isEmpty();

        StoryRun rejoin = offeredRejoin(run).approve();

        rejoin.endsAt(BACK);
        assertThat(hosts.nodesOf("web")).containsExactly("vb-1");
        assertThat(collector).containsExactly("vb-1");
        assertThat(rejoin.openChanges()).isEmpty();
    }

    @Test
    void aRejoinCanLeaveTheGroupsWhereTheyRun() {
        addSales();
        leave().approve().endsAt(LEFT);
        StoryRun run = rejoinAndKeepGroups();
        run.findings().assertHas(VcsCode.MOUNTS_STAY_AWAY, "vb-1", List.of("/sales"), List.of("batch"));

        run.approve().endsWithoutLossAt(BACK);

        assertThat(hosts.groupsOn("vb-2")).containsExactlyInAnyOrder(ScriptedVcs.CVM, ScriptedVcs.MOUNT);
        assertThat(hosts.groupsOn("vb-1")).contains("sales", DATABASE);
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aGroupThatRunsNowhereReturnsAllTheSame() {
        addSales();
        leave().approve().endsAt(LEFT);
        hosts.offlineByHand("sales", "vb-1");

        rejoinAndKeepGroups().approve().endsAt(BACK);

        assertThat(hosts.nodesOf("sales")).containsExactly("vb-2");
        assertThat(hosts.nodesOf(DATABASE)).containsExactly("vb-1");
    }

    @Test
    void aRollingRebootThatLeavesGroupsWhereTheyRunNeedsOneApproval() {
        hosts.stopWorkload("batch");
        addSales();

        StoryRun run =
                start("vxvm-rolling-reboot", Map.of("movedGroups", "stay")).approve();

        run.endsAt("End_NodesAreRebooted");
        assertThat(changesOf("online sales", "switch oradb"))
                .containsExactly("switch oradb vb-1", "online sales vb-1", "switch oradb vb-2", "online sales vb-2");
    }
}
