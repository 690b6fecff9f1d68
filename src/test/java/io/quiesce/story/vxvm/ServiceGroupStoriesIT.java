package io.quiesce.story.vxvm;

import static io.quiesce.story.scripted.ScriptedVcs.CVM;
import static io.quiesce.story.scripted.ScriptedVcs.DATABASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Dependency;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** vb-2 leaves and returns with service groups that are slow, fail to start, or depend on each other. */
@Tag(Part.STORIES)
class ServiceGroupStoriesIT extends Story<ScriptedVcs> {

    private static final String SLOW_GROUP = "Task_DecideLongMove";
    private static final String LEFT = "End_NodeHasLeftCleanly";
    private static final String BACK = "End_NodeIsBack";
    private static final Duration SLOW = Duration.ofMinutes(3);

    ServiceGroupStoriesIT() {
        super(ScriptedVcs::new);
    }

    private StoryRun leave() {
        return start("vxvm-clean-leave", Map.of("node", "vb-2", "drainLimit", "PT20S"));
    }

    private StoryRun rejoin() {
        return start("vxvm-rejoin", Map.of("node", "vb-2", "drainLimit", "PT20S"));
    }

    private void addShopOnAFailoverMount() {
        hosts.failoverGroup("shop_mnt").mount("/shop").onlineOn("vb-2");
        hosts.failoverGroup("shop")
                .program("shopd", "/shop/orders")
                .requires("shop_mnt", Dependency.ONLINE_LOCAL_FIRM)
                .onlineOn("vb-2");
    }

    private void addWebOnThePeer() {
        hosts.failoverGroup("web")
                .program("httpd")
                .requires(DATABASE, Dependency.ONLINE_GLOBAL_FIRM)
                .onlineOn("vb-1");
    }

    @Test
    void theNodeStaysAMemberIfItsGroupStopsOnTheTargetLater() {
        StoryRun run = leave().approve();
        run.until("the unmount", () -> !hosts.isMounted("vb-2"));
        hosts.offlineByHand(DATABASE, "vb-1");

        StoryRun.Question failure = run.failsAt("Task_WaitUntilNodeMayLeave").because(VxvmFailureReason.LEAVE_BLOCKED);
        assertThat(failure.shows("failure").toString()).contains(DATABASE);
        assertThat(hosts.isMember("vb-2")).isTrue();
        hosts.onlineByHand(DATABASE, "vb-1");
        failure.answer("retry");

        run.endsWithoutLossAt(LEFT);
    }

    @Test
    void theNodeLeavesWithoutAGroupWhoseMoveWasSkipped() {
        // a skip ends the whole phase, so this application would hold up the drain
        hosts.stopWorkload("batch");
        hosts.group(DATABASE).startFaultsOn("vb-1").startFaultsOn("vb-2");
        StoryRun run = leave().approve();

        StoryRun.Question failure = run.failsAt("Task_HaltServiceGroups");
        hosts.clearFault(DATABASE, "vb-1");
        failure.answer("skip");

        run.endsWithWarningAt(LEFT, DATABASE);
    }

    @Test
    void theNodeStaysAMemberUntilItsGroupIsOnlineOnTheTarget() {
        hosts.group(DATABASE).startTakes("vb-1", SLOW);
        StoryRun run = leave().approve();

        run.asks(SLOW_GROUP).answer("wait");

        assertThat(run.asks(SLOW_GROUP).shows("drain").path("rows").toString()).contains(DATABASE, "STARTING", "vb-1");
        assertThat(hosts.changes()).containsExactly("switch oradb vb-1");
        run.endsAt(LEFT);
        assertThat(hosts.nodesOf(DATABASE)).containsExactly("vb-1");
    }

    @Test
    void aGroupMayNeedAnHourToStop() {
        hosts.group(DATABASE).stopTakes(Duration.ofHours(1));
        StoryRun run = leave().approve();

        run.asks(SLOW_GROUP);
        time.pass(Duration.ofMinutes(58));

        assertThat(run.questions()).containsExactly(SLOW_GROUP);
        run.endsAt(LEFT);
        assertThat(hosts.changes("switch")).containsExactly("oradb vb-1");
    }

    @Test
    void aSlowSwitchIsAbandonedAndUndoneOnceItHasEnded() {
        hosts.group(DATABASE).startTakes("vb-1", SLOW);
        StoryRun run = leave().approve();

        run.asks(SLOW_GROUP).answer("abandon");
        run.asks("Task_DecidePutBack").answer("put-back");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes()).containsExactly("switch oradb vb-1", "switch oradb vb-2");
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void aStartThatFailsLateIsRepeatedOnlyAfterARetry() {
        hosts.group(DATABASE).startTakes("vb-1", Duration.ofSeconds(30)).startFaultsOn("vb-1");
        StoryRun run = leave().approve();
        run.until("the fault", () -> hosts.stateOf(DATABASE, "vb-1").contains("FAULTED"));
        hosts.clearFault(DATABASE, "vb-1");

        StoryRun.Question failure = run.failsAt("Task_HaltServiceGroups").because(VxvmFailureReason.GROUP_NOT_MOVED);
        assertThat(hosts.changes()).containsExactly("switch oradb vb-1");
        failure.answer("retry");

        run.endsAt(LEFT);
        assertThat(hosts.nodesOf(DATABASE)).containsExactly("vb-1");
    }

    @Test
    void aParentFollowsItsSlowFailoverMountBothWays() {
        addShopOnAFailoverMount();
        hosts.group("shop_mnt").startTakes(Duration.ofSeconds(25));

        StoryRun leave = leave().approve();
        leave.endsAt(LEFT);
        assertThat(leave.column("select phrase from open_change where root_id = ?"))
                .contains("the service group shop is switched to vb-1");
        rejoin().approve().endsAt(BACK);

        assertThat(hosts.changes())
                .filteredOn(change -> change.contains("shop"))
                .containsExactly(
                        "offline shop vb-2",
                        "switch shop_mnt vb-1",
                        "online shop vb-1",
                        "offline shop vb-1",
                        "switch shop_mnt vb-2",
                        "online shop vb-2");
    }

    @Test
    void aFailoverMountIsNotTakenBackFromUnderAProgram() {
        addShopOnAFailoverMount();
        leave().approve().endsAt(LEFT);
        hosts.failoverGroup("backup").program("tar", "/shop/orders").onlineOn("vb-1");
        StoryRun run = rejoin().approve();

        run.asks("Task_DecideBusyMounts");
        assertThat(hosts.nodesOf("shop_mnt")).containsExactly("vb-1");
        hosts.offlineByHand("backup", "vb-1");

        run.endsAt(BACK);
        assertThat(hosts.nodesOf("shop")).containsExactly("vb-2");
    }

    @Test
    void aParentOnAnotherNodeIsStartedAgainEvenAfterAnAbandonedRejoin() {
        addWebOnThePeer();
        leave().approve().endsAt(LEFT);
        assertThat(hosts.changes()).startsWith("offline web vb-1", "switch oradb vb-1", "online web vb-1");
        hosts.group(DATABASE).startTakes("vb-2", SLOW);

        StoryRun first = rejoin();
        first.findings().assertHas(VcsCode.RESTARTED_FOR_RETURN, List.of(DATABASE), "vb-1");
        first.approve().asks(SLOW_GROUP).answer("abandon");
        first.endsAt("End_NodeIsBackWithoutItsGroups");
        assertThat(hosts.nodesOf("web")).isEmpty();
        time.pass(SLOW);
        StoryRun second = rejoin().approve();

        second.endsAt(BACK);
        assertThat(hosts.nodesOf("web")).containsExactly("vb-1");
        assertThat(second.openChanges()).isEmpty();
    }

    @Test
    void noParentStopsForAChildThatCanNoLongerMove() {
        addWebOnThePeer();
        StoryRun run = leave();
        run.findings().assertHas(VcsCode.RESTARTED_FOR_CHILDREN, "vb-1", List.of(DATABASE));
        hosts.freeze(DATABASE);

        run.approve().failsAt("Task_HaltServiceGroups").because(VxvmFailureReason.GROUP_FROZEN);

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aProgramOfTheCvmGroupStopsAfterAllOtherGroups() {
        hosts.group(CVM).program("voterd", ScriptedVxvm.JOURNAL_DEVICE);

        leave().approve().endsAt(LEFT);

        assertThat(hosts.changes()).endsWith("unmount vb-2", "stop-resource voterd vb-2", "leave vb-2");
    }
}
