package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which groups are drained, where they go, and how long they are down, when vb-2 leaves and returns. */
@Tag(Part.STORIES)
class GroupPlacementStoriesIT extends ThreeNodeStory {

    private static JsonNode failureOf(StoryRun run) {
        return run.asks("Task_ResolveFailure").shows("failure");
    }

    @Test
    void aBindMountIsDrainedOnThePeerWhileOthersKeepUsingItsSource() {
        hosts.failoverGroup("orders")
                .bindMount("/orders", "/data/orders")
                .program("ordersd", "/orders/db")
                .onlineOn("vb-2");
        takeOut("vb-2");
        hosts.holders().start("vb-1", "tar", "/orders/db");
        hosts.holders().start("vb-1", "rsync", "/data/archive");

        StoryRun run = plan("vxvm-rejoin", "vb-2").approve();

        run.asks("Task_DecideBusyMounts");
        assertThat(hosts.nodesOf("orders")).containsExactly("vb-1");
        hosts.holders().finish("vb-1", "tar");
        run.endsWithoutLossAt(BACK);
        assertThat(hosts.nodesOf("orders")).containsExactly("vb-2");
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void aGroupOnPrivateDisksIsSwitchedWithoutADrain() {
        hosts.failoverGroup("wiki").privateMount("/wiki").program("wikid").onlineOn("vb-2");
        hosts.holders().start("vb-2", "tar", "/data/archive");

        plan("vxvm-clean-leave", "vb-2").approve().asks("Task_DecideLongDrain");

        assertThat(changesOf("wiki")).containsExactly("switch wiki vb-1");
    }

    @Test
    void unrelatedGroupsMoveOneAfterTheOtherInBothDirections() {
        addDatabase("ledger").onlineOn("vb-2");
        addDatabase("payroll").onlineOn("vb-2");

        takeOut("vb-2");
        bringBack("vb-2");

        assertThat(changesOf("stop-resource", "online ledger", "online payroll"))
                .containsExactly(
                        "stop-resource ledgerd vb-2",
                        "online ledger vb-1",
                        "stop-resource payrolld vb-2",
                        "online payroll vb-1",
                        "stop-resource payrolld vb-1",
                        "online payroll vb-2",
                        "stop-resource ledgerd vb-1",
                        "online ledger vb-2");
    }

    @Test
    void aProgramThatUsesTheMountOfAnotherGroupStopsBeforeThatIsUnmounted() {
        addDatabase("ledger").onlineOn("vb-2");
        addDatabase("payroll").program("exportd", "/ledger/export").onlineOn("vb-2");

        takeOut("vb-2");
        bringBack("vb-2");

        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void eachMoveCountsAgainstTheLimitsOfItsTarget() {
        hosts.limit("Slots", 2, "vb-2");
        hosts.limit("Slots", 1, "vb-1", "vb-3");
        addDatabase("ledger").prerequisite("Slots", 1).onlineOn("vb-2");
        addDatabase("payroll").prerequisite("Slots", 1).onlineOn("vb-2");

        StoryRun run = plan("vxvm-clean-leave", "vb-2");

        run.findings()
                .assertHas(VcsCode.TARGET_REFUSED, "vb-1", "ledger needs Slots 1, and the Limits of vb-1 leave 0");
        run.approve().endsAt(LEFT);
        assertThat(changesOf("online ledger", "online payroll"))
                .containsExactly("online ledger vb-3", "online payroll vb-1");
        assertThat(hosts.refusals()).isEmpty();
    }

    @Test
    void aGroupStaysAwayIfItsNodeHasNoRoomForItAnyMore() {
        hosts.limit("Slots", 1, "vb-1", "vb-2");
        addDatabase("ledger").prerequisite("Slots", 1).onlineOn("vb-2");
        takeOut("vb-2");
        hosts.failoverGroup("build").program("maked").prerequisite("Slots", 1).onlineOn("vb-2");

        bringBack("vb-2");

        assertThat(changesOf("ledger")).last().isEqualTo("online ledger vb-1");
        assertThat(hosts.nodesOf(ScriptedVcs.DATABASE)).containsExactly("vb-2");
    }

    @Test
    void aTargetThatHasFilledUpSinceThePlanCostsNoOutage() {
        hosts.limit("Slots", 1, "vb-1", "vb-2", "vb-3");
        addDatabase("ledger").prerequisite("Slots", 1).onlineOn("vb-2");
        StoryRun run = plan("vxvm-clean-leave", "vb-2");
        run.asks("Task_ApprovePlan");
        hosts.failoverGroup("build").program("maked").prerequisite("Slots", 1).onlineOn("vb-1");

        run.approve();

        assertThat(failureOf(run).path("text").asText())
                .contains("Limits of vb-1 leave 0", "VCS could start ledger on vb-3");
        assertThat(changesOf("ledger")).isEmpty();
    }

    @Test
    void afterARefusalTheQuestionNamesTheOtherSystemsAndARetryAcceptsOne() {
        addDatabase("ledger").onlineOn("vb-2");
        hosts.on(
                ".*\nhagrp -online ledger -sys vb-1\\s*",
                (node, line) -> ScriptedVcs.exits(1, "VCS WARNING V-16-1-10163 No"));

        StoryRun run = plan("vxvm-clean-leave", "vb-2").approve();

        assertThat(failureOf(run).path("text").asText()).contains("V-16-1-10163", "VCS could start ledger on vb-3");
        assertThat(failureOf(run).path("node").asText()).isEqualTo("vb-1");
        hosts.onlineByHand("ledger", "vb-3");
        run.asks("Task_ResolveFailure").answer("retry");
        run.endsAt(LEFT);
    }

    @Test
    void aPhantomInTheCvmGroupGetsNoCommand() {
        hosts.group(ScriptedVcs.CVM).resource("cvm_phantom", "Phantom");

        takeOut("vb-2");
        bringBack("vb-2");

        assertThat(hosts.refusals()).isEmpty();
        assertThat(changesOf("phantom")).isEmpty();
    }
}
