package io.quiesce.story.openvstorage;

import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_NOT_BEGUN;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.FLUSH_UNFINISHED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.NODE_NEEDED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.NO_FLUSH_PLANNED;
import static io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason.QUORUM_AT_RISK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.stacks.openvstorage.plan.NodeStopCode;
import io.quiesce.stacks.openvstorage.plan.RebootCode;
import io.quiesce.steps.applications.OpenChangeCode;
import io.quiesce.story.EditedRunbook;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node of Open vStorage is rebooted. The guest web01 runs on ovs-e1, and db01 on ovs-m1. */
@Tag(Part.STORIES)
class RebootNodeStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String RUNBOOK = "open-vstorage-reboot-node";
    private static final String BACK = "End_NodeIsBack";
    private static final String OPEN_ISSUES = "End_NodeIsBackWithOpenIssues";
    private static final String ABANDONED = "End_RebootAbandoned";
    private static final String REBOOT = "Task_RebootHosts";

    RebootNodeStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    private StoryRun reboot(String node) {
        return start(RUNBOOK, Map.of("node", node, "drainLimit", "PT20S"));
    }

    /** Returns the approved run of a node, which waits for its flush until the story fixes that. */
    private StoryRun heldInFlush(String node) {
        hosts.fault(node, Fault.FROZEN_FLUSH);
        StoryRun run = reboot(node).approve();
        run.asks("Task_DecideLongFlush");
        return run;
    }

    private List<String> changesWithoutProbes() {
        return hosts.changes().stream()
                .filter(change -> !change.startsWith("vpool-probe"))
                .toList();
    }

    @Test
    void theHealthCheckOfTheInventoryRunsForThePlanBeforeTheDrainAndAfterTheReturn() {
        hosts.fault("ovs-e1", Fault.UNHEALTHY);
        StoryRun blocked = start(RUNBOOK, Map.of("node", "ovs-e1"));
        blocked.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        blocked.endsAt("End_PlanWasRejected");

        hosts.fix("ovs-e1", Fault.UNHEALTHY);
        StoryRun run = start(RUNBOOK, Map.of("node", "ovs-e1"));
        run.asks("Task_ApprovePlan");
        hosts.fault("ovs-e1", Fault.UNHEALTHY);
        StoryRun.Question before = run.approve().failsAt("Task_CheckByCommand");
        assertThat(hosts.changes()).isEmpty();

        hosts.fix("ovs-e1", Fault.UNHEALTHY);
        time.before("Task_RebootHosts", () -> hosts.fault("ovs-e1", Fault.UNHEALTHY));
        before.answer("retry");
        StoryRun.Question after = run.failsAt("Task_CheckByCommand");
        assertThat(hosts.changes("reboot")).containsExactly("ovs-e1");

        hosts.fix("ovs-e1", Fault.UNHEALTHY);
        after.answer("retry");
        run.endsAt("End_NodeIsBack");
    }

    @Test
    void noGuestIsStoppedOnANodeThatNeedsNoReboot() {
        start(RUNBOOK, Map.of("node", "ovs-m1", "onlyIfNeeded", true)).approve().endsAt("End_NoRebootNeeded");

        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void aMasterIsDrainedPatchedAndRebootedAndLeavesNothingForARestart() {
        StoryRun run = start(RUNBOOK, Map.of("node", "ovs-m1", "patch", true, "onlyIfNeeded", true));

        assertThat(run.asks("Task_ApprovePlan").shows("planView").path("steps"))
                .map(row -> row.path("what")
                        .asText()
                        .replace("Patch and reboot node: ", "")
                        .replace("[run already] ", "")
                        .split("\\W")[0])
                .containsExactly(
                        "Health", "Check", "stop", "flush", "patch", "shutdown", "check", "start", "wait", "Check");
        run.approve().endsAt(BACK);

        assertThat(changesWithoutProbes())
                .containsExactly(
                        "vm-shutdown db01",
                        "snapshot ovs-m1",
                        "patch ovs-m1",
                        "snapshot ovs-m1",
                        "reboot ovs-m1",
                        "vm-start db01");
        assertThat(hosts.changes("vpool-probe")).contains("ovs-m1");
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(run.decisions()).containsExactly("operator approve");
        assertThat(run.column("select body from memo where name = 'shutdown' and root_id = ?"))
                .isEmpty();
    }

    @Test
    void aGuestThatThePatchStartsIsStoppedAndFlushedAgain() {
        hosts.on("install-updates", (node, line) -> {
            hosts.startWorkload("db01");
            return hosts.changed("patch", node);
        });

        start(RUNBOOK, Map.of("node", "ovs-m1", "patch", true)).approve().endsAt(BACK);

        assertThat(changesWithoutProbes())
                .containsExactly(
                        "vm-shutdown db01",
                        "snapshot ovs-m1",
                        "patch ovs-m1",
                        "vm-shutdown db01",
                        "snapshot ovs-m1",
                        "reboot ovs-m1",
                        "vm-start db01");
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void retryStopsAGuestThatSomebodyStartedAndFlushesItsWrites() {
        StoryRun run = heldInFlush("ovs-m3");
        hosts.startWorkload("build01");
        hosts.fix("ovs-m3", Fault.FROZEN_FLUSH);
        StoryRun.Question question = run.failsAt(REBOOT, "ovs-m3").because(GUESTS_MAY_RUN);
        assertThat(hosts.runs("build01")).isTrue();

        hosts.fault("ovs-m3", Fault.FROZEN_FLUSH);
        question.answer("retry");
        question = run.failsAt(REBOOT, "ovs-m3").because(FLUSH_UNFINISHED);
        assertThat(hosts.snapshotsLeft()).isEmpty();
        hosts.fix("ovs-m3", Fault.FROZEN_FLUSH);
        question.answer("retry");

        run.endsAt(BACK);
        assertThat(changesWithoutProbes())
                .containsExactly(
                        "snapshot ovs-m3",
                        "vm-shutdown build01",
                        "snapshot ovs-m3",
                        "snapshot ovs-m3",
                        "reboot ovs-m3",
                        "vm-start build01");
    }

    /** No probe would see a guest that ran only while the question was open. */
    @Test
    void retryFlushesAgainAlthoughNoWriterWasSeen() {
        hosts.fault("ovs-m3", Fault.REFUSES_REBOOT);
        StoryRun run = reboot("ovs-m3").approve();
        StoryRun.Question question = run.failsAt(REBOOT, "ovs-m3");

        hosts.fix("ovs-m3", Fault.REFUSES_REBOOT);
        question.answer("retry");

        run.endsAt(BACK);
        assertThat(changesWithoutProbes()).containsExactly("snapshot ovs-m3", "snapshot ovs-m3", "reboot ovs-m3");
    }

    private List<String> openChanges(StoryRun run) {
        return run.column("select name from open_change where root_id = ? and closed_at is null");
    }

    @Test
    void aStoppedGuestIsAnOpenChangeUntilTheStatusSeesItRun() {
        StoryRun run = heldInFlush("ovs-e1");
        run.abort();
        run.endsAt("End_RebootAborted");
        assertThat(openChanges(run)).containsExactly("web01");

        hosts.startWorkload("web01");
        time.pass(Duration.ofSeconds(10));
        start("open-vstorage-status");

        run.until("no open change", () -> openChanges(run).isEmpty());
    }

    @Test
    void aLostTransactionLogIsAnOpenChangeUntilItIsRestored() {
        StoryRun run = heldInFlush("ovs-e2");
        hosts.setHasLog("ovs-m2", false);
        hosts.fix("ovs-e2", Fault.FROZEN_FLUSH);
        run.endsAt(OPEN_ISSUES);
        assertThat(openChanges(run)).containsExactly("vpool1/ovs-m2");
        StoryRun status = start("open-vstorage-status");
        status.until(
                "a warning",
                () -> status.column("select body from memo where name = 'checks' and root_id = ?")
                        .toString()
                        .contains("vpool1/ovs-m2"));

        hosts.setHasLog("ovs-m2", true);
        time.pass(Duration.ofSeconds(10));
        start("open-vstorage-status");

        run.until("no open change", () -> openChanges(run).isEmpty());
    }

    @Test
    void theNextRunForTheNodeKnowsTheLogsFromBeforeAnAbortedOne() {
        StoryRun aborted = heldInFlush("ovs-e2");
        aborted.abort();
        aborted.endsAt("End_RebootAborted");
        hosts.fix("ovs-e2", Fault.FROZEN_FLUSH);
        hosts.setHasLog("ovs-m2", false);

        start(RUNBOOK, Map.of("node", "ovs-e2", "drainLimit", "PT20S"))
                .approve()
                .endsAt(OPEN_ISSUES);
    }

    @Test
    void aMasterThatTheQuorumNeedsCannotBeApproved() {
        hosts.fault("ovs-m2", Fault.ARAKOON_DOWN);
        StoryRun run = reboot("ovs-m1");

        run.findings().assertBlocks(NodeStopCode.QUORUM_AT_RISK);
        run.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");

        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void twoNodesAreNeverTakenTogether() {
        assertThat(tryToStart(RUNBOOK, Map.of("node", "ovs-m1,ovs-m2")).body().toString())
                .contains("takes only one node");
    }

    @Test
    void theRebootWaitsForWhatWentWrongAfterTheApproval() {
        StoryRun run = heldInFlush("ovs-m1");
        hosts.startWorkload("db01");
        hosts.fault("ovs-m2", Fault.ARAKOON_DOWN);
        hosts.fault("ovs-e2", Fault.LOG_CATCHES_UP);
        hosts.fix("ovs-m1", Fault.FROZEN_FLUSH);

        StoryRun.Question question = run.failsAt(REBOOT, "ovs-m1").because(GUESTS_MAY_RUN);
        hosts.stopWorkload("db01");
        question.answer("retry");
        question = run.failsAt(REBOOT, "ovs-m1").because(QUORUM_AT_RISK);
        hosts.fix("ovs-m2", Fault.ARAKOON_DOWN);
        question.answer("retry");
        question = run.failsAt(REBOOT, "ovs-m1").because(NODE_NEEDED);
        hosts.fix("ovs-e2", Fault.LOG_CATCHES_UP);
        question.answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes("reboot")).isEmpty();
        assertThat(hosts.runs("db01")).isTrue();
    }

    @Test
    void aGuestElsewhereThatUsesTheNodesVolumeBlocksThePlanAndEachDisruption() {
        hosts.useVolumeOf("build01", "ovs-e1");
        hosts.startWorkload("build01");
        StoryRun blocked = reboot("ovs-e1");
        blocked.findings().assertHas(NodeStopCode.GUEST_USES_VOLUMES, "build01", "ovs-m3", "ovs-e1", "build01.raw");
        blocked.asks("Task_ApprovePlan").refuses("operator", "approve").answer("reject");
        blocked.endsAt("End_PlanWasRejected");

        hosts.stopWorkload("build01");
        StoryRun run = reboot("ovs-e1");
        run.asks("Task_ApprovePlan");
        hosts.startWorkload("build01");
        StoryRun.Question question =
                run.approve().failsAt("Task_AskVirtualMachinesToStop", "ovs-e1").because(NODE_NEEDED);
        assertThat(hosts.changes()).isEmpty();

        hosts.stopWorkload("build01");
        hosts.fault("ovs-e1", Fault.FROZEN_FLUSH);
        question.answer("retry");
        run.asks("Task_DecideLongFlush");
        hosts.startWorkload("build01");
        hosts.fix("ovs-e1", Fault.FROZEN_FLUSH);
        question = run.failsAt(REBOOT, "ovs-e1").because(NODE_NEEDED);
        assertThat(hosts.changes("reboot")).isEmpty();

        hosts.stopWorkload("build01");
        question.answer("retry");
        run.endsAt(BACK);
        assertThat(changesWithoutProbes()).containsSequence("snapshot ovs-e1", "snapshot ovs-e1", "reboot ovs-e1");
    }

    @Test
    void onlyTheMetadataServersThatThePlanNamedAreExcused() {
        hosts.setMetadataMaster("ovs-m1", "ovs-e2");
        hosts.fault("ovs-e2", Fault.FROZEN_FLUSH);
        StoryRun run = reboot("ovs-e2");
        run.findings().assertHas(NodeStopCode.METADATA_FAILS_OVER, "db01.raw of db01", "ovs-m1", "ovs-e2");
        run.approve().asks("Task_DecideLongFlush");
        hosts.setMetadataMaster("ovs-m2", "ovs-e2");
        hosts.fix("ovs-e2", Fault.FROZEN_FLUSH);

        StoryRun.Question question = run.failsAt(REBOOT, "ovs-e2").because(NODE_NEEDED);
        hosts.setMetadataMaster("ovs-m2", "ovs-m2");
        question.answer("retry");

        run.endsAt(BACK);
    }

    @Test
    void aNodeWhoseGuestsWereSkippedIsNotRebooted() {
        StoryRun run = reboot("ovs-e1");
        run.asks("Task_ApprovePlan");
        hosts.fault("ovs-e1", Fault.LIBVIRT_DOWN);

        run.approve().asks("Task_ResolveFailure").answer("skip");
        hosts.fix("ovs-e1", Fault.LIBVIRT_DOWN);
        run.failsAt(REBOOT, "ovs-e1").because(GUESTS_MAY_RUN).answer("skip");

        run.endsAt("End_StepsWereSkipped");
        assertThat(hosts.changes("reboot")).isEmpty();
        assertThat(hosts.runs("web01")).isTrue();
    }

    @Test
    void twoPeopleMayRebootANodeWithAHaltedVolume() {
        hosts.fault("ovs-m1", Fault.HALTED_VOLUME);
        StoryRun run = reboot("ovs-m1");

        run.approve().failsAt("Task_BeginFlush", "vpool1/ovs-m1").answer("skip");
        run.asks("Task_DecideLongFlush");
        assertThat(hosts.changes("reboot")).isEmpty();
        run.force("Task_DecideLongFlush", "proceed");

        run.passes(REBOOT);
        assertThat(hosts.changes("reboot")).containsExactly("ovs-m1");
    }

    @Test
    void aNodeWhoseFlushWasSkippedIsNotRebooted() {
        StoryRun run = reboot("ovs-e2");
        run.asks("Task_ApprovePlan");
        hosts.loseCommands("ovs-e2", "python");

        run.approve().failsAt("Task_BeginFlush", "ovs-e2").answer("skip");
        hosts.fixConnection("ovs-e2");

        run.failsAt(REBOOT, "ovs-e2").because(FLUSH_UNFINISHED);
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    private StoryRun.Question failureOfEditedCopy(EditedRunbook runbook, String node) throws IOException {
        return start(runbook.deploy(engine()), Map.of("node", "ovs-e1"))
                .approve()
                .failsAt(REBOOT, node);
    }

    @Test
    void noDiagramRebootsAnotherNode() throws IOException {
        EditedRunbook runbook =
                new EditedRunbook(RUNBOOK).call("Call_FlushVolumes", "Other", "reboot-nodes", "nodes", "ovs-e2");

        failureOfEditedCopy(runbook, "ovs-e2").because(NO_FLUSH_PLANNED);

        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void noDiagramRebootsWithoutAFlush() throws IOException {
        EditedRunbook runbook =
                new EditedRunbook(RUNBOOK).call("Call_StopVirtualMachines", "Early", "reboot-nodes", "nodes", "node");

        failureOfEditedCopy(runbook, "ovs-e1").because(FLUSH_NOT_BEGUN);

        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aFlushBeforeTheGuestsHaveStoppedDoesNotCount() throws IOException {
        EditedRunbook runbook = new EditedRunbook(RUNBOOK)
                .call("Start_Approved", "Flush", "flush-volumes")
                .call("Call_StopVirtualMachines", "Early", "reboot-nodes", "nodes", "node");

        failureOfEditedCopy(runbook, "ovs-e1").because(FLUSH_UNFINISHED);

        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aProblemFromBeforeIsExcusedAndANewOneIsNot() {
        hosts.services.breakDown("ovs-e2", "ovs-workers");
        StoryRun excused = reboot("ovs-e1");
        excused.findings().assertHas(RebootCode.OLD_FAULT, "ovs-workers");
        excused.approve().endsAt(BACK);

        StoryRun run = reboot("ovs-e1").approve();
        hosts.services.breakDown("ovs-e1", "ovs-workers");
        run.asks("Task_ResolveServices").answer("accept");

        run.endsAt(OPEN_ISSUES);
        assertThat(hosts.runs("web01")).isTrue();
    }

    @Test
    void aTransactionLogThatLagsHoldsUpTheEndButNotTheGuests() {
        hosts.fault("ovs-e1", Fault.LOG_CATCHES_UP);
        StoryRun run = reboot("ovs-e1").approve();

        run.passes("Task_WaitUntilAsBefore");
        assertThat(hosts.changes("vm-start")).containsExactly("web01");

        run.endsAt(OPEN_ISSUES);
        assertThat(run.notes()).anyMatch(note -> note.contains("vpool1/ovs-e1"));
    }

    @Test
    void theNextRunStartsTheGuestsThatAnAbandonedOneLeftOff() {
        StoryRun abandoned = reboot("ovs-e1").approve();
        hosts.services.breakDown("ovs-e1", "ovs-workers");
        abandoned.asks("Task_ResolveServices").answer("abandon");
        abandoned.endsAt(ABANDONED);
        assertThat(hosts.runs("web01")).isFalse();
        hosts.services.fix("ovs-e1", "ovs-workers");

        StoryRun run = reboot("ovs-e1");
        run.findings().assertHas(RebootCode.LEFT_OFF, List.of("web01"));
        run.approve().endsAt(BACK);
        assertThat(openChanges(abandoned)).isEmpty();

        assertThat(hosts.runs("web01")).isTrue();
    }

    @Test
    void theRestartUndoesAnAbortedReboot() {
        StoryRun run = heldInFlush("ovs-e1");

        run.abort();
        run.endsAt("End_RebootAborted");
        assertThat(hosts.snapshotsLeft()).isEmpty();
        run.next("open-vstorage-restart").approve().endsAt("End_EnvironmentIsBack");

        assertThat(hosts.runs("web01")).isTrue();
        assertThat(hosts.changes("reboot")).isEmpty();
    }

    @Test
    void aNodeThatStaysAwayWithUnflushedDataLeavesAWarning() {
        hosts.fault("ovs-e1", Fault.HANGS_IN_SHUTDOWN);
        StoryRun run = heldInFlush("ovs-e1");
        run.force("Task_DecideLongFlush", "proceed");

        run.failsAt(REBOOT, "ovs-e1").answer("abandon");

        run.until(
                "a warning",
                () -> run.column("select node from caution where root_id = ?").contains("ovs-e1"));
    }

    @Test
    void anOldPlanIsShownAgainForANewGuest() {
        StoryRun run = reboot("ovs-m3");
        time.pass(PLAN_AGES);
        hosts.startWorkload("build01");

        StoryRun.Question again = run.approve().asks("Task_ApprovePlan");

        assertThat(again.shows("planView").toString()).contains("build01");
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void anAbandonedRebootStaysInEffectAndTheWayBackWarns() {
        hosts.fault("ovs-e1", Fault.IGNORES_SHUTDOWN);
        StoryRun run = reboot("ovs-e1").approve();

        run.failsAt("Task_RebootHosts", "ovs-e1").answer("abandon");

        run.endsAt("End_RebootAbandoned");
        assertThat(run.openChanges()).contains("ovs-e1 reboot");
        start("open-vstorage-restart").findings().assertHas(OpenChangeCode.REBOOT_SENT);
    }
}
