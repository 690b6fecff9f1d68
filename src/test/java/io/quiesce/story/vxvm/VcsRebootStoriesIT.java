package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.Cautions;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.plan.JoinCode;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.story.scripted.ScriptedVxvm;
import io.quiesce.support.Part;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Nodes under VCS are rebooted, alone and in a series. The master vb-1 comes first in the inventory. */
@Tag(Part.STORIES)
class VcsRebootStoriesIT extends SeriesStory<ScriptedVcs> {

    private static final String RUNBOOK = "vxvm-reboot-node";
    private static final String SERIES = "vxvm-rolling-reboot";
    private static final String BACK = "End_NodeIsBack";
    private static final String ABANDONED = "End_RebootAbandoned";

    @Autowired
    private Cautions cautions;

    VcsRebootStoriesIT() {
        super(ScriptedVcs::new);
    }

    private StoryRun reboot() {
        return start(RUNBOOK, Map.of("node", "vb-2"));
    }

    private void assertRestored() {
        assertThat(hosts.groupsOn("vb-2")).containsExactly(ScriptedVcs.CVM, ScriptedVcs.MOUNT, ScriptedVcs.DATABASE);
        assertThat(hosts.runs("batch")).isTrue();
    }

    // One node

    @Test
    void aNodeLeavesClosesItsPortsRebootsAndComesBackAsThePlanSays() {
        hosts.fault("vb-2", Fault.GAB_PORTS_OPEN);
        StoryRun run = start(RUNBOOK, Map.of("node", "vb-2", "patch", true));

        run.findings().assertLacks(LeaveCode.GAB_PORTS_STAY_OPEN);
        assertThat(run.asks("Task_ApprovePlan").shows("planView").path("steps").toString())
                .containsSubsequence(
                        "leave the cluster",
                        "hastop",
                        "cfsdeinit",
                        "install-updates",
                        "join the cluster",
                        "start batch");
        run.approve().endsAt(BACK);

        assertThat(hosts.changes())
                .containsExactly(
                        "switch oradb vb-1",
                        "halt batch",
                        "unmount vb-2",
                        "leave vb-2",
                        "stop-vcs vb-2",
                        "stop-cfs vb-2",
                        "patch vb-2",
                        "reboot vb-2",
                        "join vb-2",
                        "mount vb-2",
                        "switch oradb vb-2",
                        "start batch");
        assertThat(run.notes()).noneMatch(note -> note.contains("may panic"));
        start("vxvm-rejoin", Map.of("node", "vb-2")).findings().assertBlocks(JoinCode.MEMBER_ALREADY);
    }

    @Test
    void aNodeThatJoinsAtItsBootIsNotAskedToJoin() {
        hosts.joinAtBoot();

        reboot().approve().endsAt(BACK);

        assertThat(hosts.changes("join")).isEmpty();
        assertRestored();
    }

    @Test
    void aPatchedNodeThatNeedsNoRebootComesBackWithoutOne() {
        hosts.on("needs-reboot", (node, line) -> ScriptedVxvm.exits(1, ""));

        start(RUNBOOK, Map.of("node", "vb-2", "patch", true, "onlyIfNeeded", true))
                .approve()
                .endsAt("End_PatchedWithoutReboot");

        assertThat(hosts.changes("reboot")).isEmpty();
        assertRestored();
    }

    @Test
    void aPlanIsBlockedIfVcsWouldPromptBeforeItStops() {
        hosts.setEngineShutdown("PromptLocal");
        StoryRun run = reboot();

        run.findings()
                .assertBlocks(VcsCode.ENGINE_MAY_NOT_STOP, "PromptLocal")
                .assertLacks(VcsCode.ENGINE_SHUTDOWN_PROMPTS);
        run.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");

        run.endsAt("End_PlanWasRejected");
    }

    @Test
    void anOldPlanThatHasChangedIsApprovedAgainAndCanBeAborted() {
        StoryRun run = reboot();
        run.asks("Task_ApprovePlan");
        hosts.makeMasterByHand("vb-2");
        time.pass(PLAN_AGES);

        run.approve().passes("Boundary_PlanHasChanged");
        run.findings().assertHas(LeaveCode.HANDS_MASTER_TO, "vb-1");
        run.abort();

        run.endsAt("End_LeaveWasAborted");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aLeaveThatIsAbandonedIsPutBackWithoutAReboot() {
        hosts.fault("vb-2", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun run = reboot().approve();

        run.failsAt("Task_HaltOtherApplications").answer("abandon");
        run.asks("Task_DecidePutBack").answer("put-back");

        run.endsAt("End_LeaveWasAbandoned");
        assertThat(hosts.changes()).containsExactly("switch oradb vb-1", "switch oradb vb-2");
    }

    @Test
    void aNodeThatHasLeftUncleanlyIsNotRebooted() {
        hosts.fault("vb-1", Fault.BRIEF_RESYNC);

        reboot().approve().endsAt("End_NodeHasLeftNotCleanly");

        assertThat(hosts.changes()).endsWith("leave vb-2");
    }

    @Test
    void aLeaveThatIsInDoubtCannotBeAbandoned() {
        hosts.fault("vb-1", Fault.COUNTS_LEAVER);

        reboot().approve().failsAt("Task_VerifyLeave").refuses("operator", "abandon");
    }

    @Test
    void aPortThatStaysOpenKeepsTheNodeUpAndARejoinRestoresIt() {
        hosts.fault("vb-2", Fault.CFS_DOES_NOT_STOP);
        StoryRun run = reboot().approve();

        run.failsAt("Task_CloseGabPorts", "vb-2").refuses("operator", "skip").answer("retry");
        run.failsAt("Task_CloseGabPorts")
                .because(VxvmFailureReason.REQUEST_REFUSED)
                .answer("abandon");
        run.endsAt(ABANDONED);
        assertThat(hosts.changes()).endsWith("leave vb-2", "stop-vcs vb-2");

        start("vxvm-rejoin", Map.of("node", "vb-2")).approve().endsAt(BACK);
        assertRestored();
    }

    @Test
    void aPortThatStaysOpenIsAWarningUntilItCloses() {
        hosts.fault("vb-2", Fault.GAB_PORTS_OPEN);
        hosts.fault("vb-2", Fault.CFS_DOES_NOT_STOP);
        StoryRun run = reboot().approve();

        StoryRun.Question question = run.failsAt("Task_CloseGabPorts");
        assertThat(cautions.findRunsWithWarning("vx", GabPortCheck.TOPIC)).contains(run.id());

        hosts.fix("vb-2", Fault.CFS_DOES_NOT_STOP);
        question.answer("retry");
        run.until("the reboot", () -> !hosts.changes("reboot").isEmpty());
        assertThat(cautions.findRunsWithWarning("vx", GabPortCheck.TOPIC)).isEmpty();
        run.endsAt(BACK);
    }

    @Test
    void aNodeIsNotRebootedIfVcsHasStartedAgainOrItHasRejoined() {
        hosts.fault("vb-2", Fault.PATCH_FAILS);
        StoryRun run = start(RUNBOOK, Map.of("node", "vb-2", "patch", true)).approve();
        StoryRun.Question patch = run.failsAt("Task_PatchHosts");
        hosts.fix("vb-2", Fault.PATCH_FAILS);

        hosts.startVcsByHand("vb-2");
        patch.answer("retry");
        patch = run.failsAt("Task_PatchHosts").because(VxvmFailureReason.GAB_PORTS_OPEN);
        hosts.joinByHand("vb-2");
        patch.answer("retry");
        run.failsAt("Task_PatchHosts").because(VxvmFailureReason.STILL_MEMBER).answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes()).doesNotContain("patch vb-2", "reboot vb-2");
        assertRestored();
    }

    @Test
    void aDiagramThatDoesNotCloseThePortsRebootsNothing() throws IOException {
        String runbook = new EditedRunbook(RUNBOOK)
                .call("Start_NodeHasLeft", "Early", "reboot-nodes", "nodes", "node")
                .deploy(engine());

        StoryRun run = start(runbook, Map.of("node", "vb-2")).approve();

        run.failsAt("Task_RebootHosts", "vb-2").because(VxvmFailureReason.GAB_PORTS_OPEN);
        assertThat(hosts.changes()).endsWith("leave vb-2");
    }

    @Test
    void aNodeThatMayStillGoDownDoesNotRejoinWithoutAWarning() {
        hosts.fault("vb-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = reboot().approve();

        run.failsAt("Task_RebootHosts", "vb-2").refuses("operator", "skip").answer("abandon");

        run.endsAt(ABANDONED);
        assertThat(hosts.isMember("vb-2")).isFalse();
        assertThat(run.openChanges()).contains("vb-2 reboot");
        start("vxvm-rejoin", Map.of("node", "vb-2")).findings().assertHas(OpenChangeCode.REBOOT_SENT);
    }

    @Test
    void aRejoinFinishesARebootThatWasAbandonedAfterTheJoin() {
        StoryRun run = reboot().approve();
        run.until("the reboot", () -> !hosts.changes("reboot").isEmpty());
        hosts.freeze(ScriptedVcs.DATABASE);

        run.failsAt("Task_BringGroupsBack").answer("abandon");
        run.endsAt(ABANDONED);
        hosts.unfreeze(ScriptedVcs.DATABASE);
        start("vxvm-rejoin", Map.of("node", "vb-2")).approve().endsAt(BACK);

        assertRestored();
    }

    // A series

    @Test
    void oneApprovalCoversAllNodesAndTheMasterGoesLast() {
        StoryRun run = start(SERIES).approve();

        run.endsAt(DONE);

        assertThat(hosts.changes("reboot")).containsExactly("vb-2", "vb-1");
        assertThat(hosts.changes()).containsSubsequence("start batch", "master vb-2", "leave vb-1", "join vb-1");
        assertThat(hosts.groupsOn("vb-1")).containsExactly(ScriptedVcs.CVM, ScriptedVcs.MOUNT);
        assertRestored();
    }

    @Test
    void anAbortedSeriesStillBringsBackTheNodeThatHasLeft() {
        StoryRun run = start(SERIES).approve();
        run.until("the reboot", () -> !hosts.changes("reboot").isEmpty());

        run.abort();

        run.endsAt("End_RebootAborted");
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
        assertRestored();
    }

    @Test
    void aSeriesIsRejectedOrStopsAtANodeThatIsNotBack() {
        StoryRun rejected = start(SERIES);
        rejected.asks("Task_ApprovePlan").answer("reject");
        rejected.endsAt("End_PlanWasRejected");

        hosts.fault("vb-2", Fault.CFS_DOES_NOT_STOP);
        StoryRun run = start(SERIES).approve();
        child(run, "vb-2").failsAt("Task_CloseGabPorts").answer("abandon");
        run.failsAt("Task_RunSeries", "vb-2").answer("skip");

        // the other node is now the last member, which the approval did not cover
        StoryRun last = child(run, "vb-1");
        last.findings().assertBlocks(LeaveCode.LAST_MEMBER);
        last.asks("Task_ApprovePlan").answer("reject");
        run.failsAt("Task_RunSeries", "vb-1").answer("abandon");

        run.endsAt(ABANDONED);
        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    @Test
    void aSeriesThatIsStoppedAtItsPauseLeavesTheMaster() {
        StoryRun run = start(SERIES, Map.of("pauseAfterFirst", true)).approve();

        run.asks("Task_ResumeSeries").answer("stop");

        run.endsAt(LEFT);
        assertThat(series(run).nodesLeft()).containsExactly("vb-1");
    }

    @Test
    void aRetryInASeriesAsksAboutANodeThatMayStillGoDown() {
        hosts.fault("vb-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SERIES).approve();
        child(run, "vb-2").failsAt("Task_RebootHosts").answer("abandon");

        run.failsAt("Task_RunSeries", "vb-2").answer("retry");

        child(run, "vb-2").findings().assertHas(OpenChangeCode.REBOOT_SENT);
        assertThat(hosts.isMember("vb-2")).isFalse();
    }
}
