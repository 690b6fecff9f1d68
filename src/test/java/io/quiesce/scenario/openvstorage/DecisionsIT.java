package io.quiesce.scenario.openvstorage;

import static io.quiesce.openvstorage.steps.state.OpenVStorageFailureReason.GUESTS_MAY_RUN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts.Effect;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When something goes wrong, people decide, and the run does exactly as they decided. */
@Tag("matrix")
class DecisionsIT extends ScenarioIT {

    @Test
    void abandoningTheWaitForADeafMachineLeavesItAndTheNodesOn() {
        hosts.fault("ovs-e1", "acpi-deaf-vm", Map.of("vm", "web01"));
        Run run = start(Run.with(SHUTDOWN, "drainLimit", "PT2S"));
        run.approve();

        await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(
                        run.shown("Task_DecideLongVmDrain", "drain").asText())
                .contains("web01")
                .containsPattern("\"why\":\"(limit|stuck)\""));
        run.decide("operator", "Task_DecideLongVmDrain", "wait");
        run.decide("approver", "Task_DecideLongVmDrain", "abandon");

        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
        assertThat(run.ending()).matches("Shutdown was abandoned, [1-9] virtual machines? (is|are) off");
        assertThat(hosts.effects("vm destroyed")).isEmpty();
        assertThat(hosts.effects("snapshot made")).isEmpty();
        assertThat(hosts.off()).isEmpty();
        assertThat(notes(run)).contains("ovs-m1 is up");
        assertThat(shown(run)).containsExactly(List.of("planView"), List.of("drain"), List.of("drain"));
    }

    @Test
    void tellsAPersonWhoAnswersTooLateThatTheTaskIsOver() {
        Run run = start(SHUTDOWN);
        String task = run.awaitTask("Task_ApprovePlan");
        run.decide("operator", "Task_ApprovePlan", "reject");

        for (String endpoint : List.of("complete", "submit-form")) {
            Desk.Answer late = new Desk(port, "approver")
                    .post(
                            "/engine-rest/task/" + task + "/" + endpoint,
                            Desk.variables(Map.of("decision", "approve", "comment", "")));

            assertThat(late.status()).as(endpoint).isEqualTo(409);
            assertThat(late.message()).endsWith("is over: it has been answered already. This answer does not count.");
        }
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
    }

    /** Returns the names of the values that were shown at each decision of a run. */
    private List<List<String>> shown(Run run) {
        Desk auditor = new Desk(port, "auditor");
        return jdbc
                .sql("select no from decision where root_id = ? order by no")
                .param(run.id())
                .query(Long.class)
                .list()
                .stream()
                .map(number -> {
                    List<String> names = new ArrayList<>();
                    auditor.get("/runs/" + run.id() + "/decisions/" + number)
                            .body()
                            .fieldNames()
                            .forEachRemaining(names::add);
                    return names;
                })
                .toList();
    }

    @Test
    void aPersonMaySkipTheMachinesOfANodeWhoseLibvirtDied() {
        Run run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        hosts.fault("ovs-m3", "libvirt-down", Map.of());
        run.approve();

        assertThat(run.shown("Task_ResolveFailure", "failure").asText()).contains("ovs-m3", "libvirt");
        run.decide("operator", "Task_ResolveFailure", "skip");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
    }

    /** Without libvirt, the run cannot see a newly started machine. A shutdown of its node would cut its power. */
    @Test
    void extraNodesStayOnIfLibvirtDiesDuringTheFlushAndAPersonSkips() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run run = startAndApprove();
        run.awaitTask("Task_DecideLongFlush");
        hosts.fault("ovs-e1", "libvirt-down", Map.of());
        hosts.mend("ovs-m2", "frozen-flush");

        run.assertThatFailure().hasReason(GUESTS_MAY_RUN).isOn("ovs-e1");
        assertThat(hosts.effects("shutdown requested")).isEmpty();
        run.decide("operator", "Task_ResolveFailure", "skip");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(run.ending()).contains("2 nodes stay on");
        assertThat(hosts.off()).containsExactlyInAnyOrder("ovs-m1", "ovs-m2", "ovs-m3");
    }

    @Test
    void aPersonMaySkipAStuckExtraNodeAndAbandonAtAStuckMaster() {
        hosts.fault("ovs-e2", "ignores-shutdown", Map.of());
        hosts.fault("ovs-m3", "ignores-shutdown", Map.of());
        Run run = startAndApprove();

        assertThat(run.shown("Task_ResolveFailure", "failure").asText()).contains("ovs-e2");
        run.decide("operator", "Task_ResolveFailure", "skip");
        assertThat(run.shown("Task_ResolveFailure", "failure").asText()).contains("ovs-m3");
        run.decide("operator", "Task_ResolveFailure", "abandon");

        assertThat(run.end()).isEqualTo("End_ShutdownWasAbandoned");
        assertThat(run.ending())
                .matches(
                        "Shutdown was abandoned, [1-9] virtual machines are off, [1-9] nodes stay on, [1-9] nodes? (is|are) off");
        assertThat(hosts.effects("node off")).extracting(Effect::node).startsWith("ovs-e1");
        assertThat(hosts.off()).contains("ovs-e1").doesNotContain("ovs-e2", "ovs-m3");
        assertThat(notes(run))
                .contains("ovs-e1 is down: its port is closed and its power is off", "ovs-e2 is up", "ovs-m3 is up");
    }
}
