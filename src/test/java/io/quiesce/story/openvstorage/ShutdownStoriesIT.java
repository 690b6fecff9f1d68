package io.quiesce.story.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.run.gate.GateRefusal;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.steps.support.StepFailureReason;
import io.quiesce.story.Story;
import io.quiesce.story.StoryRun;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.support.Part;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Something holds up the shutdown of Open vStorage. People decide, and the run does exactly as they decided. */
@Tag(Part.STORIES)
class ShutdownStoriesIT extends Story<ScriptedOpenVStorage> {

    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final String LONG_FLUSH = "Task_DecideLongFlush";
    private static final String LONG_VM_DRAIN = "Task_DecideLongVmDrain";
    private static final String IS_OFF = "End_EnvironmentIsOff";
    private static final String ABANDONED = "End_ShutdownWasAbandoned";

    /** For stories in which it does not matter why a drain asks. The first question then costs fewer samples. */
    private static final Map<String, Object> IMPATIENT = Map.of("drainLimit", "PT10S");

    ShutdownStoriesIT() {
        super(ScriptedOpenVStorage::new);
    }

    // The plan

    @Test
    void thePlanShowsTheCommandOfEachChange() {
        JsonNode steps = start("open-vstorage-shutdown")
                .asks("Task_ApprovePlan")
                .shows("planView")
                .path("steps");

        assertThat(steps).allMatch(step -> step.has("command"));
        assertThat(String.join(" ", steps.findValuesAsText("command")))
                .containsSubsequence("virsh shutdown", "create_snapshot", "shutdown -h now");
    }

    @Test
    void aRejectedPlanChangesNothingAndCanBeStartedAgain() {
        StoryRun run = start(SHUTDOWN, Map.of("drainLimit", "20 minutes", "powerOffBackend", true));
        run.asks("Task_ApprovePlan").answerAs("approver", "reject");
        run.endsAt("End_PlanWasRejected");
        assertThat(hosts.changes()).isEmpty();

        StoryRun again = run.next(SHUTDOWN);

        assertThat(List.of("reason", "drainLimit", "powerOffBackend"))
                .allSatisfy(
                        name -> assertThat(again.variable(name)).isNotEmpty().isEqualTo(run.variable(name)));
        assertThat(run.next(SHUTDOWN).id()).as("after a second click").isEqualTo(again.id());
    }

    @Test
    void anAnswerThatComesTooLateIsRefusedAsAConflict() {
        StoryRun run = start(SHUTDOWN);
        StoryRun.Question approval = run.asks("Task_ApprovePlan");
        approval.answer("reject");

        assertThat(approval.statusOf("complete", "approve")).isEqualTo(409);
        assertThat(approval.statusOf("submit-form", "approve")).isEqualTo(409);
        run.endsAt("End_PlanWasRejected");
    }

    @Test
    void takesClusterAndPlanFromTheLeaseAndNotFromVariables() {
        StoryRun run = start(SHUTDOWN);
        run.asks("Task_ApprovePlan").refusesWith("approve", "planHash");
        run.write(Map.of("cluster", "another-cluster", "planHash", "made-up"));

        run.approve()
                .asks("Task_ResolveFailure")
                .because(GateRefusal.PLAN_ALTERED)
                .answer("abandon");

        run.endsAt(ABANDONED);
        assertThat(hosts.changes()).isEmpty();
    }

    @Test
    void anOldPlanIsShownAgainIfANodeWentOffAndGoesOnIfNothingChanged() {
        StoryRun run = start(SHUTDOWN);
        time.pass(PLAN_AGES);
        hosts.cutPower("ovs-e2");

        StoryRun.Question again = run.approve().asks("Task_ApprovePlan");
        run.findings().assertHas(ShutdownCode.OFF_ALREADY);
        assertThat(again.shows("planView").findValuesAsText("agreedBy")).containsExactly("operator");
        assertThat(hosts.changes()).isEmpty();
        time.pass(PLAN_AGES);
        again.answerAs("approver", "approve");

        run.failsAt("Task_BeginFlush", "vpool1/ovs-e2").answer("abandon");
        run.endsAt(ABANDONED);
        assertThat(run.decisions()).containsExactly("operator approve", "approver approve", "operator abandon");
    }

    // Guests

    @Test
    void destroysADeafMachineOnlyByDecisionOfTwoPeople() {
        hosts.fault("ovs-e1", Fault.DEAF_GUESTS);
        StoryRun run = start(SHUTDOWN, IMPATIENT).approve();
        run.asks(LONG_VM_DRAIN).answer("destroy");
        // the requester withdraws
        run.asks("Task_ConfirmForce").answer("refuse");
        run.asks(LONG_VM_DRAIN).answer("destroy");
        StoryRun.Question confirmation = run.asks("Task_ConfirmForce");
        assertThat(hosts.changes("vm-destroy")).isEmpty();

        // neither person is shown this guest
        hosts.startWorkload("build01");
        confirmation.answerAs("approver", "confirm");

        assertThat(run.asks(LONG_VM_DRAIN).shows("drain").toString())
                .contains("build01")
                .doesNotContain("web01");
        hosts.stopWorkload("build01");
        run.endsAt(IS_OFF);
        assertThat(hosts.changes("vm-destroy")).containsExactly("web01");
    }

    @Test
    void abandoningTheWaitForADeafMachineLeavesItAndTheNodesOn() {
        hosts.fault("ovs-e1", Fault.DEAF_GUESTS);
        StoryRun run = start(SHUTDOWN, IMPATIENT).approve();

        StoryRun.Question question = run.asks(LONG_VM_DRAIN);
        assertThat(question.shows("drain").path("why").asText()).isEqualTo("limit");
        question.answer("wait");
        run.asks(LONG_VM_DRAIN).answerAs("approver", "abandon");

        run.endsAt(ABANDONED);
        assertThat(run.ending()).contains("1 virtual machine");
        assertThat(hosts.changes()).containsOnly("vm-shutdown db01", "vm-shutdown web01");
        assertThat(run.column("select shown from decision where root_id = ? order by no"))
                .map(shown ->
                        Json.readTree("what was shown", shown).fieldNames().next())
                .containsExactly("planView", "drain", "drain");
    }

    @Test
    void aPersonMaySkipTheMachinesOfANodeWhoseLibvirtDied() {
        StoryRun run = start(SHUTDOWN);
        run.asks("Task_ApprovePlan");
        hosts.fault("ovs-m3", Fault.LIBVIRT_DOWN);

        run.approve().failsAt("Task_RecordRunningVirtualMachines", "ovs-m3").answer("skip");

        run.endsAt(IS_OFF);
    }

    @Test
    void goesOnWithoutAnAnswerOnceASilentNodeAnswersAgain() {
        hosts.fault("ovs-e1", Fault.DEAF_GUESTS);
        StoryRun run = start(SHUTDOWN).approve();
        run.asks(LONG_VM_DRAIN);
        hosts.fault("ovs-m3", Fault.UNREACHABLE);
        run.failsAt("Task_SampleVirtualMachines", "ovs-m3");
        time.pass(Duration.ofMinutes(2));
        assertThat(run.questions()).containsExactly("Task_ResolveFailure");

        hosts.stopWorkload("web01");
        hosts.fix("ovs-m3", Fault.UNREACHABLE);

        run.endsAt(IS_OFF);
        assertThat(run.decisions()).containsExactly("operator approve", "Quiesce retry");
    }

    @Test
    void thatAutomaticAnswerDoesNotRenewTheApprovalAfterAnAbsence() {
        hosts.fault("ovs-e1", Fault.DEAF_GUESTS);
        StoryRun run = start(SHUTDOWN).approve();
        run.asks(LONG_VM_DRAIN);
        hosts.fault("ovs-m3", Fault.UNREACHABLE);
        run.failsAt("Task_SampleVirtualMachines", "ovs-m3");
        hosts.stopWorkload("web01");
        List<String> before = hosts.changes();

        time.beAway(Duration.ofMinutes(31));
        hosts.fix("ovs-m3", Fault.UNREACHABLE);

        run.until("the automatic retry", () -> run.decisions().contains("Quiesce retry"));
        run.asks("Task_ResolveFailure").because(StepFailureReason.DOWNTIME);
        assertThat(hosts.changes()).isEqualTo(before);
    }

    // The flush

    /** Returns a run that asks what to do about the flush of ovs-m2. */
    private StoryRun heldInTheFlush() {
        hosts.fault("ovs-m2", Fault.FROZEN_FLUSH);
        StoryRun run = start(SHUTDOWN, IMPATIENT).approve();
        run.asks(LONG_FLUSH);
        return run;
    }

    @Test
    void goesOnByItselfWhenTheFlushEndsWhileASecondPersonIsAsked() {
        StoryRun run = heldInTheFlush();
        run.asks(LONG_FLUSH).answer("proceed");
        run.asks("Task_ConfirmForce");

        hosts.fix("ovs-m2", Fault.FROZEN_FLUSH);

        run.endsAt(IS_OFF);
        assertThat(run.column("select kind from debt where root_id = ?")).isEmpty();
        assertThat(run.notes()).anyMatch(note -> note.contains("closed by itself"));
    }

    @Test
    void triesLaterWhereAnEarlierSnapshotIsStillOnItsWay() {
        hosts.fault("ovs-m1", Fault.FOREIGN_SNAPSHOT);
        StoryRun run = start(SHUTDOWN).approve();
        run.until("the other snapshots", () -> hosts.changes("snapshot").size() == 4);

        hosts.fix("ovs-m1", Fault.FOREIGN_SNAPSHOT);

        run.endsAt(IS_OFF);
        assertThat(hosts.changes("snapshot")).hasSize(5).endsWith("ovs-m1");
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Test
    void goesOnWithoutAHaltedVolumeOnlyIfTwoPeopleSaySo() {
        hosts.fault("ovs-m1", Fault.HALTED_VOLUME);
        StoryRun run = start(SHUTDOWN);
        assertThat(run.asks("Task_ApprovePlan").shows("planView").toString()).contains("needs consent", "halted");

        StoryRun.Question failure = run.approve().failsAt("Task_BeginFlush", "vpool1/ovs-m1");
        failure.answer("skip");
        assertThat(run.asks(LONG_FLUSH).shows("drain").toString()).contains("vpool1/ovs-m1", "halted");
        assertThat(hosts.off()).isEmpty();
        run.force(LONG_FLUSH, "proceed");

        run.endsAt(IS_OFF);
        assertThat(run.ending()).contains("1 volume");
        assertThat(hosts.changes("snapshot")).hasSize(4).doesNotContain("ovs-m1");
    }

    @Test
    void aSnapshotThatBeginsElsewhereBeforeTheConfirmationIsAskedAbout() {
        StoryRun run = heldInTheFlush();
        run.asks(LONG_FLUSH).answer("proceed");
        StoryRun.Question confirmation = run.asks("Task_ConfirmForce");
        hosts.fault("ovs-m1", Fault.FOREIGN_SNAPSHOT);

        confirmation.answerAs("approver", "confirm");

        assertThat(run.failsAt("Task_PowerOffNodes")
                        .because(OpenVStorageFailureReason.SNAPSHOT_IN_TRANSFER)
                        .shows("failure")
                        .toString())
                .contains("vpool1/ovs-m1");
        assertThat(hosts.off()).isEmpty();
    }

    @Test
    void anUnflushedVolumeThatTheConsentLacksLeadsBackToTheFlush() {
        StoryRun run = heldInTheFlush();
        run.asks(LONG_FLUSH).answer("proceed");
        // as after an answer before the first sample
        jdbc.sql("update decision set objects = '[]' where root_id = ? and choice = 'proceed'")
                .param(run.id())
                .update();
        run.asks("Task_ConfirmForce").answerAs("approver", "confirm");

        run.failsAt("Task_DeleteSnapshots")
                .because(OpenVStorageFailureReason.FLUSH_UNFINISHED)
                .answer("retry");
        run.asks(LONG_FLUSH);
        assertThat(hosts.off()).isEmpty();
        run.force(LONG_FLUSH, "proceed");

        run.endsAt(IS_OFF);
        String events = "select text from audit_event where run_id = ? and kind = '%s' order by no";
        assertThat(run.column(events.formatted("forced"))).last().asString().contains(" on ovs-m2");
        assertThat(run.column(events.formatted("run-ended")))
                .singleElement()
                .asString()
                .contains("not flushed");
        assertThat(run.column(events.formatted("host-polled"))).hasSizeBetween(1, 5);
        assertThat(run.column(events.formatted("host-changed"))).noneMatch(text -> text.contains("Task_"));
    }

    // Between the flush and the power-off

    /** The guest would lose power, and its writes since the flush would not be in the backend. */
    @Test
    void asksAboutAMachineThatSomebodyHasStartedDuringTheFlush() {
        StoryRun run = heldInTheFlush();
        hosts.startWorkload("web01");
        hosts.fix("ovs-m2", Fault.FROZEN_FLUSH);

        StoryRun.Question failure = run.failsAt("Task_PowerOffNodes").because(OpenVStorageFailureReason.GUESTS_MAY_RUN);
        assertThat(failure.shows("failure").toString()).contains("ovs-e1", "web01");
        assertThat(hosts.changes("shutdown")).isEmpty();
        hosts.stopWorkload("web01");
        failure.answer("retry");

        run.endsAt(IS_OFF);
        assertThat(hosts.changes("snapshot")).filteredOn("ovs-e1"::equals).hasSize(2);
    }

    /** Without libvirt, the run cannot see a newly started VM. A shutdown of its node would cut its power. */
    @Test
    void extraNodesStayOnIfLibvirtDiesDuringTheFlushAndAPersonSkips() {
        StoryRun run = heldInTheFlush();
        hosts.fault("ovs-e1", Fault.LIBVIRT_DOWN);
        hosts.fix("ovs-m2", Fault.FROZEN_FLUSH);

        StoryRun.Question failure = run.failsAt("Task_PowerOffNodes").because(OpenVStorageFailureReason.GUESTS_MAY_RUN);
        assertThat(hosts.changes("shutdown")).isEmpty();
        failure.answer("skip");

        run.endsAt(IS_OFF);
        assertThat(run.ending()).contains("2 nodes");
        assertThat(hosts.off()).isEqualTo(ScriptedOpenVStorage.MASTERS);
    }

    @Test
    void aMasterWhoseRunningGuestWasSkippedAtTheExtrasStaysOn() {
        StoryRun run = heldInTheFlush();
        hosts.startWorkload("db01");
        hosts.fix("ovs-m2", Fault.FROZEN_FLUSH);

        run.failsAt("Task_PowerOffNodes", "ovs-e1", "ovs-e2", "ovs-m1").answer("skip");

        run.endsAt(IS_OFF);
        assertThat(hosts.off()).containsExactly("ovs-m2", "ovs-m3");
    }

    @Test
    void aNodeThatWasSkippedInTheFlushAndAnswersAgainIsFlushedBeforeItGoesOff() {
        StoryRun run = start(SHUTDOWN);
        run.asks("Task_ApprovePlan");
        hosts.loseCommands("ovs-e2", "python2.7 - begin");

        run.approve().failsAt("Task_BeginFlush", "ovs-e2").answer("skip");
        hosts.fixConnection("ovs-e2");

        run.endsAt(IS_OFF);
        assertThat(hosts.writes.isUnflushed("ovs-e2")).isFalse();
        assertThat(hosts.off()).contains("ovs-e2");
    }

    @Test
    void aGuestThatWasSkippedAndStillRunsHoldsUpThePowerOff() {
        StoryRun run = start(SHUTDOWN);
        run.asks("Task_ApprovePlan");
        hosts.loseCommands("ovs-e1", "v shutdown");
        run.approve().failsAt("Task_AskVirtualMachinesToStop", "ovs-e1").answer("skip");

        StoryRun.Question failure = run.failsAt("Task_PowerOffNodes");
        assertThat(hosts.off()).isEmpty();
        hosts.fixConnection("ovs-e1");
        failure.answer("retry");

        run.endsAt(IS_OFF);
        assertThat(hosts.changes()).containsSubsequence("vm-shutdown web01", "snapshot ovs-e1", "shutdown ovs-e1");
    }

    // The power-off

    @Test
    void asksAboutEachNodeThatDoesNotGoOff() {
        hosts.fault("ovs-e2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();
        StoryRun.Question extra = run.failsAt("Task_WaitUntilDown", "ovs-e2").because(StepFailureReason.NODE_NOT_DOWN);
        assertThat(hosts.off()).containsExactly("ovs-e1");
        hosts.fix("ovs-e2", Fault.IGNORES_SHUTDOWN);
        hosts.fault("ovs-m3", Fault.UNREACHABLE);
        extra.answer("retry");

        StoryRun.Question master =
                run.failsAt("Task_PowerOffNodes", "ovs-m3").because(StepFailureReason.SHUTDOWN_NOT_REQUESTED);
        assertThat(hosts.off()).doesNotContain("ovs-m3");
        hosts.fix("ovs-m3", Fault.UNREACHABLE);
        master.answer("retry");

        run.endsAt(IS_OFF);
        assertThat(hosts.off()).isEqualTo(ScriptedOpenVStorage.STORAGE_NODES);
    }

    @Test
    void aPersonMaySkipAStuckExtraNodeAndAbandonAtAStuckMaster() {
        hosts.fault("ovs-e2", Fault.IGNORES_SHUTDOWN);
        hosts.fault("ovs-m3", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();

        run.failsAt("Task_WaitUntilDown", "ovs-e2")
                .because(StepFailureReason.NODE_NOT_DOWN)
                .answer("skip");
        run.failsAt("Task_WaitUntilDown", "ovs-m3")
                .because(StepFailureReason.NODE_NOT_DOWN)
                .answer("abandon");

        run.endsAt(ABANDONED);
        assertThat(run.ending()).contains("2 virtual machines", "nodes were not powered off");
        assertThat(hosts.off()).contains("ovs-e1").doesNotContain("ovs-e2", "ovs-m3");
        assertThat(run.notes())
                .contains("ovs-e2 is up", "ovs-m3 is up")
                .anyMatch(note -> note.startsWith("ovs-e1 is down"));
    }

    /** The framework takes snapshots until its masters are off. A half-uploaded one may keep a volume from starting. */
    @Test
    void waitsForASnapshotThatWasBegunAfterTheFirstNodeWentOff() {
        hosts.fault("ovs-e2", Fault.IGNORES_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();
        StoryRun.Question extra = run.failsAt("Task_WaitUntilDown", "ovs-e2").because(StepFailureReason.NODE_NOT_DOWN);
        hosts.fault("ovs-m1", Fault.FOREIGN_SNAPSHOT);
        hosts.fix("ovs-e2", Fault.IGNORES_SHUTDOWN);
        extra.answer("retry");

        StoryRun.Question snapshot =
                run.failsAt("Task_PowerOffNodes").because(OpenVStorageFailureReason.SNAPSHOT_IN_TRANSFER);
        assertThat(hosts.off()).containsExactly("ovs-e1");
        hosts.fix("ovs-m1", Fault.FOREIGN_SNAPSHOT);
        snapshot.answer("retry");

        run.endsAt(IS_OFF);
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "Quiesce"})
    void mastersWaitForAnExtraThatIsSilentButHasPower(String whoRetries) {
        hosts.fault("ovs-e2", Fault.HANGS_IN_SHUTDOWN);
        StoryRun run = start(SHUTDOWN).approve();
        StoryRun.Question failure =
                run.failsAt("Task_WaitUntilDown", "ovs-e2").because(StepFailureReason.NODE_NOT_DOWN);
        time.pass(Duration.ofMinutes(2));
        assertThat(hosts.off()).containsExactly("ovs-e1");

        hosts.cutPower("ovs-e2");
        if (whoRetries.equals("operator")) {
            failure.answer("retry");
        }

        run.endsAt(IS_OFF);
        assertThat(hosts.off()).isEqualTo(ScriptedOpenVStorage.STORAGE_NODES);
        assertThat(run.decisions()).containsExactly("operator approve", whoRetries + " retry");
    }

    @Test
    void goesOnAfterBothExtrasWentOffWhileNobodyCouldTell() {
        List<String> extras = List.of("ovs-e1", "ovs-e2");
        extras.forEach(node -> hosts.fault(node, Fault.BMC_DEAD));
        StoryRun run = start(SHUTDOWN).approve();

        StoryRun.Question failure = run.failsAt("Task_WaitUntilDown", "ovs-e1", "ovs-e2");
        assertThat(hosts.off()).isEqualTo(extras);
        extras.forEach(node -> hosts.fix(node, Fault.BMC_DEAD));
        failure.answer("retry");

        run.endsAt(IS_OFF);
        assertThat(hosts.off()).isEqualTo(ScriptedOpenVStorage.STORAGE_NODES);
    }

    @Test
    void asksOnlyTheMastersIfBothExtrasWereOffBefore() {
        List.of("ovs-e1", "ovs-e2").forEach(hosts::cutPower);
        StoryRun run = start(SHUTDOWN).approve();

        run.failsAt("Task_BeginFlush", "vpool1/ovs-e1", "vpool1/ovs-e2").answer("skip");

        run.endsAt(IS_OFF);
        assertThat(hosts.changes("shutdown")).containsExactlyInAnyOrderElementsOf(ScriptedOpenVStorage.MASTERS);
    }

    // Aborts and deletions

    enum Phase {
        APPROVAL,
        VIRTUAL_MACHINES,
        VIRTUAL_MACHINES_DECISION,
        FLUSH,
        FLUSH_DECISION,
        POWER_OFF,
        FAILURE
    }

    private StoryRun runIn(Phase phase) {
        StoryRun run = start(SHUTDOWN, Map.of("drainLimit", "PT1M"));
        if (phase == Phase.APPROVAL) {
            run.asks("Task_ApprovePlan");
            return run;
        }
        switch (phase) {
            case VIRTUAL_MACHINES, VIRTUAL_MACHINES_DECISION -> hosts.fault("ovs-e1", Fault.DEAF_GUESTS);
            case FLUSH, FLUSH_DECISION -> hosts.fault("ovs-m2", Fault.FROZEN_FLUSH);
            default -> hosts.fault("ovs-e2", Fault.IGNORES_SHUTDOWN);
        }
        run.approve().until(phase.name(), () -> switch (phase) {
            case VIRTUAL_MACHINES -> !hosts.changes("vm-shutdown").isEmpty();
            case FLUSH -> !hosts.snapshotsLeft().isEmpty();
            case POWER_OFF -> !hosts.off().isEmpty();
            default -> !run.questions().isEmpty();
        });
        return run;
    }

    @ParameterizedTest
    @EnumSource
    void anAbortCleansUpInEachPhase(Phase phase) {
        StoryRun run = runIn(phase);
        List<String> changes = hosts.changes();

        run.abort();

        run.endsAt("End_ShutdownWasAborted");
        assertNothingIsLeft(run, changes);
        assertThat(run.notes()).contains("ovs-m1 is up").anyMatch(note -> note.contains("called off"));
    }

    @ParameterizedTest
    @EnumSource
    void aDeletionCleansUpInEachPhase(Phase phase) {
        StoryRun run = runIn(phase);
        List<String> changes = hosts.changes();

        run.delete();

        assertNothingIsLeft(run, changes);
        assertThat(run.notes()).anyMatch(note -> note.contains("deleted"));
        assertThat(run.notes().stream().anyMatch(note -> note.contains("Waiting for it to complete")))
                .as("that a node may still go off")
                .isEqualTo(phase == Phase.POWER_OFF);
    }

    private void assertNothingIsLeft(StoryRun run, List<String> changesBefore) {
        assertThat(hosts.changes()).isEqualTo(changesBefore);
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(run.notes()).noneMatch(note -> note.startsWith("Left behind"));
        assertThat(run.column("select step from work where root_id = ? and state in ('QUEUED', 'RUNNING')"))
                .isEmpty();
    }

    /** To the run, a node that was taken out of the inventory looks like one that was never there. */
    @Test
    void anAbortEndsThoughANodeHasLeftTheInventory() {
        StoryRun run = runIn(Phase.APPROVAL);
        jdbc.sql("update command set node = 'ovs-e9' where root_id = ? and node = 'ovs-e2'")
                .param(run.id())
                .update();

        run.abort();

        run.endsAt("End_ShutdownWasAborted");
        assertThat(run.notes())
                .contains("ovs-e2 is up")
                .filteredOn(note -> note.startsWith("ovs-e9"))
                .hasSize(2)
                .allMatch(note -> note.contains("inventory"));
    }

    @Test
    void anAbortEndsThoughTheClusterWasRenamed() {
        StoryRun run = runIn(Phase.APPROVAL);
        jdbc.sql("update lease set cluster = 'ovs-old'").update();
        jdbc.sql("update command set cluster = 'ovs-old' where root_id = ?")
                .param(run.id())
                .update();

        run.abort();

        run.endsAt("End_ShutdownWasAborted");
        assertThat(run.notes()).anyMatch(note -> note.startsWith("ovs-m1") && note.contains("inventory"));
    }
}
