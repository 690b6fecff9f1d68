package io.quiesce.scenario.openvstorage;

import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;
import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.SNAPSHOT_IN_TRANSFER;
import static io.quiesce.steps.support.StepFailureReason.NODE_NOT_DOWN;
import static io.quiesce.steps.support.StepFailureReason.PLAN_ALTERED;
import static io.quiesce.steps.support.StepFailureReason.SHUTDOWN_NOT_REQUESTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the normal shutdown and its variations by their effects on the hosts. */
@Tag("matrix")
class ShutdownIT extends ScenarioIT {

    @Test
    void powersTheBackendOffLastIfAskedFor() {
        Run run = start(Run.with(SHUTDOWN, "powerOffBackend", true));
        run.approve();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        List<String> off = hosts.effects("node off").stream().map(Effect::node).toList();
        assertThat(off).hasSize(7);
        assertThat(off.subList(5, 7)).containsExactlyInAnyOrder("ovs-b1", "ovs-b2");
    }

    @Tag("ci")
    @Test
    void sendsNothingThatActsBeforeThePlanIsApproved() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");

        assertThat(hosts.effects()).noneMatch(effect -> !effect.effect().startsWith("service"));
        assertThat(run.shown("Task_ApprovePlan", "planView").asText()).contains("ovs-m1", "power off");
    }

    @Tag("ci")
    @Test
    void aRejectedPlanChangesNothingAndCanBeStartedAgain() {
        Run run = start(Run.with(Run.with(SHUTDOWN, "drainLimit", "20 minutes"), "powerOffBackend", true));
        run.decide("approver", "Task_ApprovePlan", "reject");

        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        assertThat(hosts.off()).isEmpty();
        assertThat(leases()).isZero();

        Run again = run.next("open-vstorage-shutdown");

        assertThat(again.variable("reason")).isEqualTo(SHUTDOWN.get("reason"));
        assertThat(again.variable("drainLimit")).isEqualTo(run.variable("drainLimit"));
        assertThat(again.variable("powerOffBackend")).isEqualTo("true");
        assertThat(run.next("open-vstorage-shutdown").id())
                .as("who clicks twice comes to the same run")
                .isEqualTo(again.id());
        assertThat(again.abort("operator", "enough").status()).isEqualTo(202);
    }

    @Test
    void asksAtASlowFlushAndGoesOnWhenItEndsByItself() {
        hosts.fault("ovs-e1", "slow-flush", Map.of("factor", 60));
        Run run = start(Run.with(SHUTDOWN, "drainLimit", "PT2S"));
        run.approve();

        run.decide("operator", "Task_DecideLongFlush", "wait");
        run.awaitTask("Task_DecideLongFlush");
        hosts.mend("ovs-e1", "slow-flush");

        await().atMost(Duration.ofSeconds(60))
                .until(() -> !run.tasks().contains("Task_DecideLongFlush") || run.ended());
        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).isEqualTo("Environment is off");
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    /** The guest would lose power, and its writes since the flush would not be in the backend. */
    @Test
    void asksAboutAMachineThatSomebodyHasStartedDuringTheFlush() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.awaitTask("Task_DecideLongFlush");
        byHand("ovs-e1", "virsh start web01");
        hosts.mend("ovs-m2", "frozen-flush");

        run.assertThatFailure().hasReason(GUESTS_MAY_RUN).isOn("ovs-e1").mentions("web01");
        assertThat(hosts.effects("shutdown requested")).isEmpty();
        byHand("ovs-e1", "virsh destroy web01");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
    }

    @Tag("ci")
    @Test
    void callsAFrozenFlushStuckAndLeavesNoSnapshotWhenItIsAbandoned() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();

        assertThat(run.shown("Task_DecideLongFlush", "drain").asText()).contains("\"why\":\"stuck\"");
        run.decide("operator", "Task_DecideLongFlush", "abandon");

        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
        assertThat(hosts.snapshotsLeft()).isEmpty();
        assertThat(hosts.off()).isEmpty();
        assertThat(leases()).isZero();
    }

    @Test
    void doesNotAskAgainAtOnceAfterAPersonSaidWait() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.awaitTask("Task_DecideLongFlush");
        // slow answers let the decision arrive while a sample is being taken
        hosts.fault("ovs-m2", "slow", Map.of("delay", 2_000));
        await("a look is under way").until(() -> unanswered(run) > 0);

        run.decide("operator", "Task_DecideLongFlush", "wait");

        run.awaitTask("Task_DecideLongFlush");
        Duration leftAlone = jdbc.sql("select min(END_TIME_), max(START_TIME_) from ACT_HI_TASKINST"
                        + " where ROOT_PROC_INST_ID_ = ? and TASK_DEF_KEY_ = 'Task_DecideLongFlush'")
                .param(run.id())
                .query((row, index) -> Duration.between(
                        row.getTimestamp(1).toInstant(), row.getTimestamp(2).toInstant()))
                .single();
        assertThat(leftAlone).isGreaterThanOrEqualTo(Duration.ofSeconds(4));
        hosts.mend("ovs-m2", "slow");
        hosts.mend("ovs-m2", "frozen-flush");
        await().atMost(Duration.ofSeconds(60)).until(() -> run.tasks().isEmpty());
        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
    }

    private long unanswered(Run run) {
        return jdbc.sql("select count(*) from command where root_id = ? and ended_at is null")
                .param(run.id())
                .query(Long.class)
                .single();
    }

    @Tag("ci")
    @Test
    void proceedsWithoutTheRestOfAFlushOnlyWithASecondPerson() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.decide("approver", "Task_DecideLongFlush", "proceed");

        assertThat(run.shown("approver", "Task_ConfirmForce", "force").asText())
                .containsPattern("\"size\":\"[0-9.]+ [KMG]iB\"");
        Desk.Answer byTheSame = run.answer("approver", "Task_ConfirmForce", Map.of("decision", "confirm"));
        assertThat(byTheSame.ok()).isFalse();
        assertThat(byTheSame.message()).contains("another person than approver");
        Desk admin = new Desk(port, "admin");
        assertThat(run.answer("admin", "Task_ConfirmForce", Map.of("decision", "confirm"))
                        .message())
                .contains("needs somebody of the group 'approver'");
        admin.put("/engine-rest/group/approver/members/admin", Map.of());
        run.decide("admin", "Task_ConfirmForce", "confirm");
        admin.delete("/engine-rest/group/approver/members/admin");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).matches("Environment is off, [1-9] volumes? (was|were) not flushed");
        JsonNode live = admin.get("/runs/" + run.id() + "/live").body();
        assertThat(live.path("instances"))
                .filteredOn(each -> each.path("calledFrom").asText().equals("Call_PowerOffMasters"))
                .extracting(each -> each.path("nodes").toString())
                .as("the node of each process")
                .containsExactlyInAnyOrder("[\"ovs-m1\"]", "[\"ovs-m2\"]", "[\"ovs-m3\"]");
        JsonNode leftOut = live.path("leftOut");
        assertThat(leftOut).as(leftOut.toString()).hasSize(1);
        assertThat(leftOut.at("/0/way").asText()).isEqualTo("leftOut");
        assertThat(leftOut.at("/0/what").asText()).matches("[1-9] volumes?");
        assertThat(jdbc.sql("select things from debt where root_id = ? and kind = 'UNFLUSHED'")
                        .param(run.id())
                        .query(String.class)
                        .single()
                        .lines())
                .anyMatch(volume -> volume.matches("\\S+ of \\S+ \\(vpool1/\\S+\\), [0-9.]+ [KMG]iB"));
        assertThat(hosts.snapshotsLeft()).isEmpty();
    }

    @Tag("ci")
    @Test
    void goesOnByItselfWhenTheFlushEndsWhileASecondPersonIsAsked() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.decide("operator", "Task_DecideLongFlush", "proceed");
        run.awaitTask("Task_ConfirmForce");

        hosts.mend("ovs-m2", "frozen-flush");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).isEqualTo("Environment is off");
        assertThat(notes(run))
                .contains("The question 'Confirm force' closed by itself: the run goes on without an answer.");
    }

    @Test
    void triesLaterWhereAnEarlierSnapshotIsStillOnItsWay() {
        // an hourly snapshot of the framework blocks new ones until it is in the backend
        hosts.fault("ovs-m1", "previous-snapshot-pending", Map.of("seconds", 40));
        Run run = startAndApprove();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(hosts.effects("snapshot made"))
                .filteredOn(effect -> effect.object().contains("/quiesce-"))
                .hasSize(12);
        assertThat(hosts.snapshotsLeft()).noneMatch(snapshot -> snapshot.contains("/quiesce-"));
    }

    @Test
    void asksAboutAHaltedVolumeAndGoesOnWithoutItIfAPersonSkipsIt() {
        hosts.fault("ovs-m1", "halted-volume", Map.of("volume", "db01-data"));
        Run run = start(SHUTDOWN);
        assertThat(run.shown("Task_ApprovePlan", "planView").asText()).contains("needs consent", "halted");
        run.approve();

        assertThat(run.shown("Task_ResolveFailure", "failure").asText()).contains("vpool1/", "halted");
        assertThat(hosts.off()).isEmpty();
        run.decide("operator", "Task_ResolveFailure", "skip");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).isEqualTo("Environment is off, 1 volume was not flushed");
        assertThat(hosts.effects("snapshot made")).hasSize(11).noneMatch(effect -> effect.object()
                .contains("db01-data"));
    }

    @Test
    void destroysADeafMachineOnlyByDecisionOfTwoPeople() {
        hosts.fault("ovs-e1", "acpi-deaf-vm", Map.of("vm", "web01"));
        Run run = startAndApprove();

        assertThat(run.shown("Task_DecideLongVmDrain", "drain").asText()).contains("web01", "ovs-e1");
        assertThat(hosts.effects("vm destroyed")).isEmpty();
        run.decide("operator", "Task_DecideLongVmDrain", "destroy");
        run.decide("operator", "Task_ConfirmForce", "refuse"); // the requester withdraws
        run.decide("operator", "Task_DecideLongVmDrain", "destroy");
        assertThat(hosts.effects("vm destroyed")).isEmpty();
        // neither person is shown this guest
        byHand("ovs-m3", "virsh start build01");
        run.decide("approver", "Task_ConfirmForce", "confirm");

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(
                        run.shown("Task_DecideLongVmDrain", "drain").asText())
                .contains("build01")
                .doesNotContain("web01"));
        byHand("ovs-m3", "virsh shutdown build01");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(hosts.effects("vm destroyed")).extracting(Effect::object).containsExactly("web01");
    }

    @Test
    void asksAboutEachNodeThatDoesNotGoOff() {
        hosts.fault("ovs-e2", "ignores-shutdown", Map.of());
        Run run = startAndApprove();

        run.assertThatFailure().hasReason(NODE_NOT_DOWN).isOn("ovs-e2");
        assertThat(hosts.off()).containsExactly("ovs-e1");
        hosts.mend("ovs-e2", "ignores-shutdown");
        hosts.fault("ovs-m3", "unreachable", Map.of());
        run.decide("operator", "Task_ResolveFailure", "retry");

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> run.assertThatFailure()
                .hasReason(SHUTDOWN_NOT_REQUESTED)
                .isOn("ovs-m3"));
        assertThat(hosts.off()).doesNotContain("ovs-m3");
        hosts.mend("ovs-m3", "unreachable");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(hosts.off()).hasSize(5);
    }

    /** The framework takes snapshots until its masters are off. A half-uploaded one may keep a volume from starting. */
    @Test
    void waitsForASnapshotThatWasBegunAfterTheFirstNodeWentOff() {
        hosts.fault("ovs-e2", "ignores-shutdown", Map.of());
        Run run = startAndApprove();
        run.assertThatFailure().hasReason(NODE_NOT_DOWN).isOn("ovs-e2");
        hosts.fault("ovs-m1", "previous-snapshot-pending", Map.of("seconds", 600));
        hosts.mend("ovs-e2", "ignores-shutdown");
        run.decide("operator", "Task_ResolveFailure", "retry");

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> run.assertThatFailure().hasReason(SNAPSHOT_IN_TRANSFER));
        assertThat(hosts.off()).containsExactly("ovs-e1");
        hosts.mend("ovs-m1", "previous-snapshot-pending");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
    }

    @Test
    void goesOnWithoutAnAnswerOnceASilentNodeAnswersAgain() {
        hosts.fault("ovs-e1", "acpi-deaf-vm", Map.of("vm", "web01"));
        Run run = startAndApprove();
        run.awaitTask("Task_DecideLongVmDrain");
        hosts.fault("ovs-m3", "unreachable", Map.of());
        run.awaitTask("Task_ResolveFailure");
        lookNow(run);
        assertThat(answersToFailures(run)).isEmpty();

        hosts.mend("ovs-e1", "acpi-deaf-vm");
        hosts.mend("ovs-m3", "unreachable");
        lookNow(run);

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(answersToFailures(run)).containsExactly("Quiesce: retry: ovs-m3 answers again.");
    }

    @Test
    void goesOnWhenTheLineIsCutInTheMiddleOfAStep() {
        hosts.fault("ovs-m2", "drops-line", Map.of("match", "volumes-begin", "when", "during", "count", 1));
        hosts.fault("ovs-e1", "drops-line", Map.of("match", "vm-shutdown", "when", "after", "count", 2));
        Run run = startAndApprove();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(hosts.effects("snapshot made")).hasSize(12);
        assertThat(hosts.effects("vm shutdown asked"))
                .extracting(effect -> effect.object())
                .doesNotHaveDuplicates();
    }

    @Tag("ci")
    @Test
    void sendsNothingToANodeWithAnotherHostKeyAndDoesNotGoOn() {
        hosts.fault("ovs-m3", "host-key-changed", Map.of());
        Run run = start(SHUTDOWN);

        Desk.Answer answer = run.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve"));

        assertThat(answer.ok()).isFalse();
        assertThat(answer.message()).contains("ovs-m3", "SHA256:");
        JsonNode choices = new Desk(port, "operator")
                .get("/runs/" + run.id() + "/questions")
                .body()
                .at("/0/choices");
        assertThat(choices.findValuesAsText("value")).containsExactly("approve", "reject");
        assertThat(choices.at("/0/whyNot").asText()).startsWith("Something blocks this plan.");
        assertThat(choices.at("/1/whyNot").asText()).isEmpty();
        assertThat(hosts.journal("ovs-m3")).isEmpty();
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
    }

    @Tag("ci")
    @Test
    void takesClusterAndPlanFromTheLeaseAndNotFromVariables() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");

        Desk.Answer answer =
                run.answer("operator", "Task_ApprovePlan", Map.of("decision", "approve", "planHash", "made-up"));
        assertThat(answer.ok()).as("an answer carries what its form asks for").isFalse();
        run.write(Map.of("cluster", "another-cluster", "planHash", "made-up"));
        run.approve();

        run.assertThatFailure().hasReason(PLAN_ALTERED);
        assertThat(hosts.effects()).noneMatch(effect -> !effect.effect().startsWith("service"));
        run.decide("operator", "Task_ResolveFailure", "abandon");
        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
    }
}
