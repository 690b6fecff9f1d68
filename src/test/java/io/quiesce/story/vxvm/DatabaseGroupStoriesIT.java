package io.quiesce.story.vxvm;

import static io.quiesce.story.scripted.ScriptedVcs.CVM;
import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Dependency;
import io.quiesce.story.scripted.ScriptedGroup;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A group with programs and mounts leaves its node: the programs stop, the mounts are drained, and VCS unmounts last. */
@Tag(Part.STORIES)
class DatabaseGroupStoriesIT extends DatabaseGroupStory {

    @Test
    void theProgramsStopFromTheTopDownAndTheGroupIsNeverSwitched() {
        addSales().resource("sales_ip", "IP").link("sales_ip", "salesd");

        leave().approve().endsWithoutLossAt(LEFT);
        rejoin().approve().endsWithoutLossAt(BACK);

        assertThat(changesOf("sales"))
                .containsExactly(
                        "stop-resource sales_ip vb-2",
                        "stop-resource salesd vb-2",
                        "offline sales vb-2",
                        "online sales vb-1",
                        "stop-resource sales_ip vb-1",
                        "stop-resource salesd vb-1",
                        "offline sales vb-1",
                        "online sales vb-2");
    }

    @Test
    void theGroupKeepsRunningWhileABackupFinishes() {
        addSales();
        hosts.holders().start("vb-2", "tar", "/sales/orders");
        StoryRun run = leave().approve();

        assertThat(run.asks(LONG_DRAIN).shows("drain").path("rows").toString())
                .contains("tar")
                .doesNotContain("salesd");
        assertThat(hosts.nodesOf("sales")).containsExactly("vb-2");
        hosts.holders().finish("vb-2", "tar");

        run.endsWithoutLossAt(LEFT);
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void aParentKeepsRunningWhileABackupHoldsTheMountOfItsChild() {
        hosts.failoverGroup("shop_mnt").mount("/shop").onlineOn("vb-2");
        hosts.failoverGroup("shop")
                .program("shopd", "/shop/orders")
                .requires("shop_mnt", Dependency.ONLINE_LOCAL_FIRM)
                .onlineOn("vb-2");
        hosts.holders().start("vb-2", "tar", "/shop/orders");
        StoryRun run = leave().approve();

        run.asks(BUSY_MOUNTS);
        assertThat(hosts.nodesOf("shop")).containsExactly("vb-2");
        hosts.holders().finish("vb-2", "tar");

        run.endsWithoutLossAt(LEFT);
    }

    @Test
    void aHolderThatMightHaveBeenTheGroupsOwnIsWaitedForAfterItsPrograms() {
        addSalesWithUnknownProgram();
        hosts.holders().start("vb-2", "tar", "/sales/orders");
        StoryRun run = leave().approve();

        run.asks(BUSY_MOUNTS).answer("wait");
        assertThat(run.asks(BUSY_MOUNTS).shows("drain").path("sentence").asText())
                .contains("sales is half stopped");
        assertThat(changesOf("sales")).containsExactly("stop-resource salesd vb-2");
        hosts.holders().finish("vb-2", "tar");

        run.endsWithoutLossAt(LEFT);
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void twoPeopleLetVcsCutOffOnlyTheHoldersThatTheySaw() {
        addSalesWithUnknownProgram();
        hosts.holders().start("vb-2", "tar", "/sales/orders");
        StoryRun run = leave().approve();
        run.asks(BUSY_MOUNTS).answer("offline-anyway");
        StoryRun.Question second = run.asks("Task_ConfirmForce").refuses("operator", "confirm");
        hosts.holders().start("vb-2", "rsync", "/sales/orders");

        second.answerAs("approver", "confirm");
        run.asks(BUSY_MOUNTS);
        assertThat(hosts.holders().cutOff()).isEmpty();
        hosts.holders().finish("vb-2", "rsync");

        run.force(BUSY_MOUNTS, "offline-anyway");
        run.endsAt(LEFT);
        assertThat(hosts.holders().cutOff()).containsExactly("tar vb-2");
    }

    @Test
    void aFailoverDuringTheDrainAsks() {
        addSalesWithUnknownProgram();
        hosts.holders().start("vb-2", "tar", "/sales/orders");
        StoryRun run = leave().approve();
        run.until("the half-stopped group", () -> hosts.stateOf("sales", "vb-2").equals("PARTIAL"));
        run.passes("Task_SampleMountHolders");

        hosts.faultGroup("sales", "vb-2");

        StoryRun.Question failure = run.failsAt("Task_UnmountFileSystems").because(VxvmFailureReason.GROUP_DISTURBED);
        assertThat(hosts.isMember("vb-2")).isTrue();
        hosts.clearFault("sales", "vb-2");
        failure.answer("retry");
        run.endsAt(LEFT);
        assertThat(hosts.nodesOf("sales")).containsExactly("vb-1");
    }

    @Test
    void aFailoverWhileTheRunWaitsForABackupAsks() {
        addSales();
        hosts.holders().start("vb-2", "tar", "/sales/orders");
        StoryRun run = leave().approve();
        run.waitsFor("volumes", "tar");

        hosts.faultGroup("sales", "vb-2");

        StoryRun.Question failure = run.failsAt("Task_UnmountFileSystems").because(VxvmFailureReason.GROUP_DISTURBED);
        assertThat(hosts.isMember("vb-2")).isTrue();
        failure.answer("retry");
        run.endsAt(LEFT);
    }

    @Test
    void anAbandonedLeaveStartsTheStoppedProgramsAgain() {
        addSalesWithUnknownProgram();
        hosts.holders().start("vb-2", "tar", "/sales/orders");
        StoryRun run = leave().approve();

        run.asks(BUSY_MOUNTS).answer("abandon");
        StoryRun.Question putBack = run.asks("Task_DecidePutBack");
        assertThat(putBack.shows("taken").toString()).contains("half stopped on vb-2");
        putBack.answer("put-back");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(changesOf("sales")).containsExactly("stop-resource salesd vb-2", "start-resource salesd vb-2");
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void afterAnAbortTheOfferedRunbookBringsAHalfStoppedGroupBack() {
        addSalesWithUnknownProgram();
        hosts.holders().start("vb-2", "tar", "/sales/orders");
        StoryRun run = leave().approve();
        run.asks(BUSY_MOUNTS);

        run.abort();
        run.endsAt("End_LeaveWasAborted");
        assertThat(run.column("select phrase from open_change where root_id = ?"))
                .contains("the service group sales is half stopped on vb-2");
        StoryRun rejoin = offeredRejoin(run).approve();

        rejoin.endsWithoutLossAt(BACK);
        assertThat(hosts.nodesOf("sales")).containsExactly("vb-2");
        assertThat(rejoin.openChanges()).isEmpty();
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void aProgramMayNeedAnHourToStop() {
        addSales().stopTakes(Duration.ofHours(1));
        StoryRun run = leave().approve();

        assertThat(run.asks("Task_DecideLongMove").shows("drain").path("rows").toString())
                .contains("salesd is STOPPING");
        time.pass(Duration.ofHours(2));

        run.endsAt(LEFT);
        assertThat(hosts.changes("stop-resource")).containsExactly("salesd vb-2");
    }

    @Test
    void whatAMountNeedsStopsOnlyWithItsGroup() {
        addSales().program("keyd").link("sales_mnt_res", "keyd");

        leave().approve().endsWithoutLossAt(LEFT);

        assertThat(hosts.changes("stop-resource")).containsExactly("salesd vb-2");
    }

    @Test
    void aNestedMountOfAnotherGroupGoesAfterTheProgramsAndReturnsAfterItsOuterMount() {
        hosts.parallelGroup("sales")
                .mount("/sales")
                .program("archiver", "/sales/arch/log")
                .onlineOn("vb-1", "vb-2");
        hosts.parallelGroup("arch").mount("/sales/arch").onlineOn("vb-1", "vb-2");

        leave().approve().endsWithoutLossAt(LEFT);
        rejoin().approve().endsWithoutLossAt(BACK);

        assertThat(hosts.changes())
                .containsSubsequence(
                        "stop-resource archiver vb-2",
                        "offline arch vb-2",
                        "offline sales vb-2",
                        "online sales vb-2",
                        "online arch vb-2");
    }

    @Test
    void aNestedFailoverMountWithoutALinkBlocksThePlan() {
        addSales();
        hosts.failoverGroup("arch").mount("/sales/arch").onlineOn("vb-2");

        leave().findings().assertBlocks(VcsCode.NESTED_WITHOUT_LINK, "sales");
    }

    @Test
    void aResourceWithoutAutoStartMovesIfItWasOnline() {
        addSales().program("feed").withoutAutoStart("feed").program("spare").withoutAutoStart("spare");
        hosts.startResourceByHand("feed", "vb-2");

        leave().approve().endsWithoutLossAt(LEFT);

        assertThat(hosts.resourcesOn("sales", "vb-1"))
                .contains("salesd", "feed")
                .doesNotContain("spare");
    }

    @Test
    void clusterwareInTheCvmGroupStopsAfterItsDatabaseAndReturnsWithTheJoin() {
        hosts.group(CVM)
                .mount("/vote")
                .program("cssd", "CSSD", "ocssd.bin", "grid", "/vote/disk")
                .link("cssd", "vote_mnt_res");
        hosts.parallelGroup("rac")
                .mount("/rac")
                .program("db", "Oracle", "ora_dbw0", "oracle", "/rac/system")
                .link("db", "rac_mnt_res")
                .onlineOn("vb-1", "vb-2");
        hosts.group(CVM).takesDown("cssd", "db");

        start("vxvm-reboot-node", Map.of("node", "vb-2")).approve().endsWithoutLossAt(BACK);

        assertThat(changesOf("resource", "rac", "leave", "join"))
                .containsExactly(
                        "stop-resource db vb-2",
                        "offline rac vb-2",
                        "stop-resource cssd vb-2",
                        "leave vb-2",
                        "join vb-2",
                        "online rac vb-2");
        assertThat(hosts.resourcesOn(CVM, "vb-2")).contains("cssd", "vote_mnt_res");
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void theNodeDoesNotLeaveWhileAMountOfTheCvmGroupIsInUse() {
        hosts.group(CVM)
                .mount("/vote")
                .program("cssd", "CSSD", "ocssd.bin", "grid", "/vote/disk")
                .link("cssd", "vote_mnt_res");
        hosts.holders().start("vb-2", "tar", "/vote/disk");
        StoryRun run = leave().approve();

        run.asks(BUSY_MOUNTS).answer("abandon");
        assertThat(hosts.isMember("vb-2")).isTrue();
        run.asks("Task_DecidePutBack").answer("put-back");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.resourcesOn(CVM, "vb-2")).contains("cssd");
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aGroupThatIsAlwaysPartialArrives() {
        hosts.group(DATABASE).program("old_feed").disabled("old_feed");
        addSales().program("old_report").disabled("old_report");

        leave().approve().endsWithoutLossAt(LEFT);
        assertThat(hosts.stateOf("sales", "vb-1")).isEqualTo("PARTIAL");
        StoryRun rejoin = rejoin().approve();

        rejoin.endsWithoutLossAt(BACK);
        assertThat(rejoin.openChanges()).isEmpty();
    }

    @Test
    void noProgramStopsForATargetThatHasBeenDisabledSinceThePlan() {
        ScriptedGroup sales = addSales();
        StoryRun run = leave();
        run.asks("Task_ApprovePlan");
        sales.disabledOn("vb-1");

        run.approve().failsAt("Task_UnmountFileSystems").because(VxvmFailureReason.GROUP_NOT_MOVED);

        assertThat(changesOf("sales")).isEmpty();
    }
}
