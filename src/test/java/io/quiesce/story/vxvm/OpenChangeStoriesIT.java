package io.quiesce.story.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.stacks.vxvm.plan.JoinCode;
import io.quiesce.stacks.vxvm.plan.LeaveCode;
import io.quiesce.stacks.vxvm.plan.RemainingCode;
import io.quiesce.stacks.vxvm.steps.state.VxvmFailureReason;
import io.quiesce.story.SeriesStory;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Copies;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedVcs;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** What a run has taken from a node is listed until somebody puts it back, and a later run finishes the node. */
@Tag(Part.STORIES)
class OpenChangeStoriesIT extends SeriesStory<ScriptedVcs> {

    private static final Map<String, Object> NODE = Map.of("node", "vb-2");
    private static final String BACK = "End_NodeIsBack";

    @Autowired
    private OpenChanges changes;

    OpenChangeStoriesIT() {
        super(ScriptedVcs::new);
    }

    private List<String> open() {
        return changes.findByCluster("vx").stream()
                .map(change -> (change.kind() + " " + change.name()).strip())
                .toList();
    }

    private void assertRestored() {
        assertThat(hosts.groupsOn("vb-2")).containsExactly(ScriptedVcs.CVM, ScriptedVcs.MOUNT, ScriptedVcs.DATABASE);
        assertThat(hosts.runs("batch")).isTrue();
        assertThat(open()).isEmpty();
    }

    @Test
    void aLeaveOpensEachChangeAndTheRejoinClosesIt() {
        hosts.disks().exportByNodes(Duration.ofMinutes(1));

        start("vxvm-clean-leave", NODE).approve().endsAt("End_NodeHasLeftCleanly");

        assertThat(open())
                .containsExactlyInAnyOrder(
                        "vxvm-group oradb",
                        "vxvm-group data_mnt",
                        OpenChange.APPLICATION + " batch",
                        "vxvm-membership",
                        "vxvm-mirrors");
        start("vxvm-rejoin", NODE).approve().endsAt(BACK);
        assertRestored();
    }

    @Test
    void whatAPersonHasPutBackIsClosedByTheNextProbe() {
        start("vxvm-clean-leave", Map.of("node", "vb-1")).approve().endsAt("End_NodeHasLeftCleanly");
        hosts.joinByHand("vb-1");
        hosts.mountByHand("vb-1");

        start("vxvm-rejoin", Map.of("node", "vb-1")).findings().assertHas(JoinCode.JOINED_BY_ITSELF);

        assertThat(open()).containsExactly("vxvm-primary /data");
    }

    @Test
    void aSecondRejoinPutsBackWhatTheFirstLeftOut() {
        start("vxvm-clean-leave", NODE).approve().endsAt("End_NodeHasLeftCleanly");
        hosts.freeze(ScriptedVcs.DATABASE);
        StoryRun first = start("vxvm-rejoin", NODE).approve();
        first.failsAt("Task_BringGroupsBack").answer("abandon");
        first.endsAt("End_NodeIsBackWithoutItsGroups");
        assertThat(open()).containsExactlyInAnyOrder("vxvm-group oradb", "application batch");

        hosts.unfreeze(ScriptedVcs.DATABASE);
        start("vxvm-rejoin", NODE).approve().endsAt(BACK);

        assertRestored();
    }

    @Test
    void aRetryInASeriesFinishesANodeThatHasLeftAlready() {
        hosts.fault("vb-2", Fault.CFS_DOES_NOT_STOP);
        StoryRun run = start("vxvm-rolling-reboot").approve();
        child(run, "vb-2").failsAt("Task_CloseGabPorts").answer("abandon");
        StoryRun.Question question = run.failsAt("Task_RunSeries", "vb-2");

        hosts.fix("vb-2", Fault.CFS_DOES_NOT_STOP);
        question.answer("retry");

        run.endsAt(DONE);
        assertThat(hosts.changes("leave")).containsExactly("vb-2", "vb-1");
        assertThat(hosts.changes("reboot")).containsExactly("vb-2", "vb-1");
        assertRestored();
    }

    @Test
    void aRebootPutsBackWhatAnAbandonedLeaveTook() {
        hosts.fault("vb-2", Fault.APPLICATION_DOES_NOT_STOP);
        StoryRun leave = start("vxvm-clean-leave", NODE).approve();
        leave.failsAt("Task_HaltOtherApplications").answer("abandon");
        leave.asks("Task_DecidePutBack").answer("leave-as-is");
        leave.endsAt("End_LeaveWasAbandoned");
        hosts.fix("vb-2", Fault.APPLICATION_DOES_NOT_STOP);

        StoryRun reboot = start("vxvm-reboot-node", NODE);
        reboot.findings().assertLacks(LeaveCode.HAS_LEFT);
        reboot.approve().endsAt(BACK);

        assertRestored();
    }

    @Test
    void anApplicationThatThePatchStartsIsHaltedAgainBeforeTheReboot() {
        hosts.on("install-updates", (node, line) -> {
            hosts.startWorkload("batch");
            return hosts.changed("patch", node);
        });
        StoryRun run =
                start("vxvm-reboot-node", Map.of("node", "vb-2", "patch", true)).approve();

        run.endsAt(BACK);

        assertThat(hosts.changes())
                .containsSubsequence("halt batch", "patch vb-2", "halt batch", "reboot vb-2", "start batch");
        assertRestored();
    }

    @Test
    void aSeriesDoesNotGoOnIfANodeThatIsDoneHasFailedSince() {
        StoryRun run =
                start("vxvm-rolling-reboot", Map.of("pauseAfterFirst", true)).approve();
        StoryRun.Question pause = run.asks("Task_ResumeSeries");
        hosts.disks().fail("vb-2");
        pause.answer("resume");

        child(run, "vb-1").findings().assertHas(RemainingCode.MIRROR_NOT_CURRENT, "datavol-vb-2", "DISABLED NODEVICE");

        assertThat(hosts.changes("leave")).containsExactly("vb-2");
    }

    @Test
    void theQuestionSaysWhyARequestedRebootCannotBeSkipped() {
        hosts.fault("vb-2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start("vxvm-reboot-node", NODE).approve();
        run.failsAt("Task_RebootHosts", "vb-2");

        assertThat(run.refusedChoices()).containsExactly("skip", "kill");
    }

    @Test
    void theQuestionSaysWhyALeaveCannotBeAbandoned() {
        hosts.fault("vb-1", Fault.COUNTS_LEAVER);
        StoryRun run = start("vxvm-reboot-node", NODE).approve();
        run.failsAt("Task_VerifyLeave");

        assertThat(run.refusedChoices()).containsExactly("abandon");
    }

    @Test
    void aRetryInASeriesDoesNotRebootANodeAgain() {
        hosts.fault("vb-2", Fault.HANGS_IN_BOOT);
        StoryRun run = start("vxvm-rolling-reboot").approve();
        child(run, "vb-2").failsAt("Task_RebootHosts").answer("abandon");
        StoryRun.Question question = run.failsAt("Task_RunSeries", "vb-2");
        hosts.fix("vb-2", Fault.HANGS_IN_BOOT);
        hosts.rebootByHand("vb-2");

        question.answer("retry");

        run.endsAt(DONE);
        assertThat(hosts.changes("reboot")).containsExactly("vb-2", "vb-1");
        assertRestored();
    }

    @Test
    void anAbortedSeriesAsksEarlyAboutANodeThatStaysDownAndThenOffersItsRejoin() {
        hosts.fault("vb-2", Fault.HANGS_IN_BOOT);
        StoryRun run = start("vxvm-rolling-reboot").approve();
        StoryRun child = child(run, "vb-2");
        child.until("the reboot", () -> !hosts.changes("reboot").isEmpty());

        run.abort();
        time.pass(Duration.ofSeconds(10));
        assertThat(run.page("live").at("/answer/headline").asText()).contains("aborted", "vb-2");
        time.pass(Duration.ofMinutes(1));
        assertThat(child.questions()).containsExactly("Task_ResolveFailure");
        child.failsAt("Task_RebootHosts").answer("abandon");
        run.endsAt("End_RebootAborted");

        time.pass(Duration.ofMinutes(1));
        assertThat(run.page("live").at("/cluster/button/runbook").asText()).isEqualTo("vxvm-rejoin");
        assertThat(run.openChanges()).hasSameSizeAs(open());
    }

    @Test
    void anApplicationThatSomebodyStartsAfterThePlanIsStartedAgainAfterTheReboot() {
        hosts.stopWorkload("batch");
        StoryRun run = start("vxvm-reboot-node", NODE).approve();
        run.until("the leave", () -> !hosts.isMember("vb-2"));

        hosts.startWorkload("batch");

        run.endsAt(BACK);
        assertThat(hosts.changes()).containsSubsequence("leave vb-2", "halt batch", "reboot vb-2", "start batch");
        assertRestored();
    }

    @Test
    void aNodeThatHasJoinedAgainIsNotListedAsOutAndItsStepIsNotRetried() {
        hosts.fault("vb-2", Fault.CFS_DOES_NOT_STOP);
        StoryRun run = start("vxvm-reboot-node", NODE).approve();
        StoryRun.Question question = run.failsAt("Task_CloseGabPorts");
        hosts.startVcsByHand("vb-2");
        hosts.joinByHand("vb-2");
        question.answer("retry");

        question = run.failsAt("Task_CloseGabPorts").because(VxvmFailureReason.MEMBER_AGAIN);

        assertThat(run.refusedChoices()).containsExactly("retry");
        assertThat(open()).doesNotContain("vxvm-membership");
        question.answer("abandon");
        run.endsAt("End_RebootAbandoned");
        start("vxvm-rejoin", NODE).approve().endsAt(BACK);
        assertRestored();
    }

    @Test
    void aRejoinStartsNoSecondCopyOfAnApplicationThatHasMoved() {
        Set<String> copies = Copies.of(hosts, "batch", "vb-2");
        start("vxvm-clean-leave", NODE).approve().endsAt("End_NodeHasLeftCleanly");
        copies.add("vb-1");

        start("vxvm-rejoin", NODE).approve().endsAt(BACK);

        assertThat(copies).containsExactly("vb-1");
        assertThat(open()).isEmpty();
    }

    @Test
    void anApplicationThatRanOnBothNodesIsStartedAgain() {
        Set<String> copies = Copies.of(hosts, "batch", "vb-1", "vb-2");

        start("vxvm-reboot-node", NODE).approve().endsAt(BACK);

        assertThat(hosts.changes("halt")).contains("batch");
        assertThat(copies).containsExactly("vb-1", "vb-2");
    }
}
