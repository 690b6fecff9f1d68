package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.FindingCode;
import io.quiesce.stacks.vxvm.plan.CvmCode;
import io.quiesce.stacks.vxvm.plan.RestartCode;
import io.quiesce.stacks.vxvm.plan.ShutdownCode;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Dependency;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shutdown and the restart of a whole cluster under VCS. */
@Tag(Part.STORIES)
class WholeClusterStoriesIT extends ThreeNodeStory {

    private static final String OFF = "End_ClusterIsOff";
    private static final String UP = "End_ClusterIsBack";

    private StoryRun planShutdown() {
        return start("vxvm-shutdown", Map.of("drainLimit", "PT20S"));
    }

    private StoryRun shutDown() {
        StoryRun run = planShutdown().approve();
        run.endsAt(OFF);
        return run;
    }

    private StoryRun restart() {
        return start("vxvm-restart").approve();
    }

    private void assertIsAsBefore() {
        assertThat(hosts.nodes()).allMatch(hosts::isMember).allMatch(hosts::isMounted);
        assertThat(hosts.nodesOf(ScriptedVcs.DATABASE)).containsExactly("vb-2");
        assertThat(hosts.runs("batch")).isTrue();
        assertThat(hosts.holders().cutOff()).isEmpty();
        assertThat(hosts.refusals()).isEmpty();
    }

    @Test
    void drainsAllNodesFirstTakesTheMasterOutLastAndBringsEverythingBack() {
        hosts.makeMasterByHand("vb-2");
        hosts.failoverGroup("web")
                .program("httpd")
                .requires(ScriptedVcs.DATABASE, Dependency.ONLINE_GLOBAL_FIRM)
                .onlineOn("vb-3");

        StoryRun shutdown = shutDown();

        List<String> changes = hosts.changes();
        assertThat(changes.subList(changes.indexOf("leave vb-1"), changes.size()))
                .noneMatch(change -> change.matches("(halt|offline|unmount|stop-resource|switch|master) .*"));
        assertThat(changes).containsSubsequence("offline web vb-3", "offline oradb vb-2", "unmount vb-2");
        assertThat(hosts.changes("leave")).containsExactly("vb-1", "vb-3", "vb-2");
        assertThat(changes.subList(changes.size() - 3, changes.size()))
                .allMatch(change -> change.startsWith("shutdown "));
        assertThat(hosts.nodes()).allMatch(hosts::hasLeftCleanly).isEqualTo(hosts.off());
        assertThat(shutdown.page("live").path("cluster").findValuesAsText("label"))
                .contains("Restart vx")
                .noneMatch(label -> label.contains("stop one node"));

        StoryRun restart = shutdown.next("vxvm-restart").approve();
        restart.endsWithoutLossAt(UP);

        assertIsAsBefore();
        assertThat(changesOf("online ")).containsExactly("online oradb vb-2", "online web vb-3");
        assertThat(restart.openChanges()).isEmpty();
    }

    @Test
    void stopsTheInstancesOfAParallelGroupTogetherAndItsChildAfterAllOfThem() {
        hosts.failoverGroup("cache").program("redis").onlineOn("vb-1");
        hosts.parallelGroup("shop")
                .program("shopd")
                .requires("cache", Dependency.ONLINE_GLOBAL_FIRM)
                .stopTakes(Duration.ofMinutes(3))
                .onlineOn("vb-1", "vb-2", "vb-3");

        StoryRun run = planShutdown().approve();
        time.runUntil(() -> changesOf("offline shop").size() == 3);

        assertThat(hosts.nodes()).allMatch(node -> hosts.stateOf("shop", node).endsWith("STOPPING"));
        assertThat(changesOf("offline cache")).isEmpty();
        run.endsAt(OFF);
        assertThat(hosts.refusals()).isEmpty();
    }

    @Test
    void stopsTheProgramsOfAParallelGroupTogetherButUnmountsNodeAfterNode() {
        hosts.parallelGroup("shop")
                .mount("/shop")
                .program("shopd", "/shop/state")
                .stopTakes(Duration.ofMinutes(3))
                .onlineOn("vb-1", "vb-2", "vb-3");

        StoryRun run = planShutdown().approve();
        time.runUntil(() -> !changesOf("offline shop").isEmpty());
        time.pass(Duration.ofMinutes(1));
        time.pass(Duration.ofMinutes(1));

        assertThat(changesOf("stop-resource shopd")).hasSize(3);
        assertThat(changesOf("offline shop")).hasSize(1);
        run.endsAt(OFF);
        assertThat(hosts.refusals()).isEmpty();
    }

    @Test
    void aBackupKeepsEveryNodeInAndAnAbandonPutsEverythingBack() {
        hosts.holders().start("vb-3", "tar", "/data/orders");

        StoryRun run = planShutdown().approve();
        run.asks("Task_DecideLongDrain").answer("abandon");
        run.asks("Task_DecidePutBack").answer("put-back");
        run.endsAt("End_ShutdownAbandoned");

        assertThat(changesOf("leave", "shutdown")).isEmpty();
        assertIsAsBefore();
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void goesOnWhenTheBackupHasEnded() {
        hosts.holders().start("vb-3", "tar", "/data/orders");
        StoryRun run = planShutdown().approve();
        run.asks("Task_DecideLongDrain");

        hosts.holders().finish("vb-3", "tar");

        run.endsAt(OFF);
        assertThat(hosts.holders().cutOff()).isEmpty();
    }

    @Test
    void asksAboutANodeThatStaysOffForcesNothingAndGoesOnWhenItArrives() {
        shutDown();
        hosts.fault("vb-3", Fault.IGNORES_POWER_ON);
        int before = hosts.changes().size();

        StoryRun run = restart();
        run.failsAt("Task_WaitUntilHostsAnswer", "vb-3");
        assertThat(hosts.changes().stream().skip(before)).allMatch(change -> change.startsWith("power-on "));

        hosts.switchOnByHand("vb-3");

        run.endsWithoutLossAt(UP);
        assertIsAsBefore();
        assertThat(run.decisions()).containsExactly("operator approve", "Quiesce retry");
    }

    @Test
    void saysWhatSeedsTheClusterAndGoesOnOnceAPersonHasDoneIt() {
        hosts.seedWith(4);
        StoryRun shutdown = planShutdown();
        shutdown.findings().assertHas(ShutdownCode.TOO_FEW_TO_SEED, 4, 3);
        shutdown.approve().endsAt(OFF);

        StoryRun run = restart();
        run.asks("Task_DecideClusterStart");
        assertThat(run.page("questions").toString())
                .contains("GAB has not seeded, and needs 4 nodes", "gabconfig -x", "split brain");
        assertThat(changesOf("join", "start-vcs")).isEmpty();

        hosts.seedByHand("vb-1");

        run.endsWithoutLossAt(UP);
        assertIsAsBefore();
    }

    @Test
    void startsVcsOnEveryNodeBeforeItWaitsForAny() {
        hosts.startOnlyByHand();
        shutDown();

        restart().endsWithoutLossAt(UP);

        assertThat(changesOf("start-vcs", "join")).startsWith("start-vcs vb-1", "start-vcs vb-2", "start-vcs vb-3");
        assertIsAsBefore();
    }

    @Test
    void startsNoSecondCopyOfAGroupThatVcsHasStartedElsewhere() {
        hosts.joinAtBoot();
        hosts.failoverGroup("web").program("httpd").onlineOn("vb-3");
        hosts.failoverGroup("trial").program("triald");
        List.of("web", "trial").forEach(group -> hosts.autoStart(group, "vb-1"));
        shutDown();

        StoryRun run = restart();
        run.endsWithoutLossAt(UP);

        assertThat(hosts.nodesOf("web")).containsExactly("vb-1");
        assertThat(run.notes()).contains("These service groups run now, but were offline before the shutdown: trial.");
        assertIsAsBefore();
    }

    @Test
    void restartsAfterACrashAndShowsTheRecovery() {
        hosts.resyncAfterCrashes(Duration.ofMinutes(5));
        hosts.nodes().forEach(hosts::cutPower);

        StoryRun run = restart();
        run.waitsFor("recovery", "journal");
        run.endsAt(UP);

        assertThat(hosts.nodes()).allMatch(hosts::isMember);
        assertThat(hosts.needsRecovery()).isFalse();
        assertThat(run.notes()).anyMatch(note -> note.matches("These service groups run nowhere: .*oradb.*"));
    }

    @Test
    void saysWhichNodeHasNotLeftCleanly() {
        StoryRun run = planShutdown().approve();
        hosts.fault("vb-1", Fault.BRIEF_RESYNC);

        run.endsAt("End_ClusterIsOffNotCleanly");

        assertThat(run.notes()).anyMatch(note -> note.startsWith("Not proved to have left cleanly: vb-2."));
    }

    @Test
    void aNodeThatIsStoppedForARepairIsSwitchedOnOnlyWithConsent() {
        hosts.seedWith(2);
        plan("vxvm-stop-node", "vb-2").approve().endsAt("End_NodeIsOff");
        shutDown();

        start("vxvm-restart", Map.of("leaveOut", "vb-2")).approve().endsAt(UP);
        assertThat(hosts.off()).containsExactly("vb-2");

        StoryRun run = start("vxvm-restart");
        run.findings().assertHas(RestartCode.WAS_OUT);
        run.approve().endsAt(UP);

        assertThat(hosts.nodes()).allMatch(hosts::isMounted);
        assertThat(hosts.runs("batch")).isTrue();
        assertThat(run.openChanges()).isEmpty();
    }

    @Test
    void refusesFlexibleStorageSharing() {
        hosts.disks().exportByNodes(Duration.ZERO);
        assertIsRefused(ShutdownCode.SHARED_LOCAL_DISKS);
    }

    @Test
    void refusesAGlobalCluster() {
        hosts.nodes().forEach(node -> hosts.rewrite(node, "clusters", _ -> "vx*\nvx-remote"));
        assertIsRefused(ShutdownCode.GLOBAL_CLUSTER);
    }

    @Test
    void refusesAConfigurationThatIsNotSavedAndWarnsOfADriverThatDoesNotStart() {
        hosts.rewrite("vb-1", "readonly", _ -> "0");
        hosts.rewrite("vb-2", "drivers", _ -> "GAB_START=0");

        planShutdown()
                .findings()
                .assertBlocks(ShutdownCode.CONFIGURATION_WRITABLE)
                .assertHas(ShutdownCode.NOT_WITH_HOST, List.of("GAB_START=0"));
    }

    @Test
    void refusesARunningResynchronisation() {
        hosts.resyncAfterCrashes(Duration.ofHours(1));
        hosts.rebootByHand("vb-3");
        hosts.joinByHand("vb-3");
        assertIsRefused(CvmCode.RECOVERY_DELAYS_LEAVE);
    }

    private void assertIsRefused(FindingCode reason) {
        StoryRun run = planShutdown();
        run.findings().assertBlocks(reason);
        run.asks("Task_ApprovePlan").refuses("operator", "approve");
        assertThat(hosts.changes()).isEmpty();
    }
}
