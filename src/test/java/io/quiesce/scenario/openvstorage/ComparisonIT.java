package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.Part;
import io.quiesce.basics.Json;
import io.quiesce.command.CommandRunner;
import io.quiesce.execution.api.Outcome;
import io.quiesce.execution.api.Step;
import io.quiesce.execution.api.StepContext;
import io.quiesce.execution.api.StepServices;
import io.quiesce.lease.Plans;
import io.quiesce.openvstorage.restart.RestartPlan;
import io.quiesce.openvstorage.vms.MachineToStart;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.transcript.MemoKind;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.RunMemos;
import io.quiesce.transcript.Transcript;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;

/** Compares the live state of the hosts with the record from before a shutdown. */
@Tag(Part.LAB)
class ComparisonIT extends ScenarioIT {

    private static final String EARLIER = "an-earlier-run";

    @Autowired
    @Qualifier("compareWithBefore")
    Step compareWithBefore;

    @Autowired
    Transcript transcript;

    @Autowired
    RunMemos records;

    @Autowired
    Plans plans;

    @Autowired
    StepServices stepServices;

    @Autowired
    RuntimeService runtime;

    /** A run that holds the lease. Its survey records the initial state. */
    private Run run;

    @BeforeEach
    void aRecordOfHowItIs() {
        run = start(SHUTDOWN);
        run.awaitTask("Task_ApprovePlan");
        JsonNode surveyed =
                Json.readTree("the plan", plans.of(run.id()).orElseThrow().body());
        Map<String, Object> record = Map.of(
                "machines",
                List.of(),
                "roles",
                Map.of("ovs-m1", "master", "ovs-e1", "extra"),
                "services",
                surveyed.path("services"),
                "known",
                List.of(),
                "flushed",
                false,
                "failed",
                List.of(),
                "leftOut",
                List.of(),
                "stopped",
                List.of(
                        Map.of("node", "ovs-e2", "at", "2026-03-14T03:20:00Z"),
                        Map.of("node", "ovs-m1", "at", "2026-03-14T03:22:00Z")));
        records.change(MemoKind.SHUTDOWN, EARLIER, LabHosts.CLUSTER, "{}", body -> Json.write(record));
        List<MachineToStart> ran = new ArrayList<>();
        surveyed.at("/plan/machines")
                .forEach(machine -> ran.add(new MachineToStart(
                        machine.path("node").asText(), machine.path("name").asText())));
        approveRestartPlan(EARLIER, ran);
    }

    private void approveRestartPlan(String shutdown, List<MachineToStart> ran) {
        RestartPlan plan = new RestartPlan(
                LabHosts.CLUSTER,
                shutdown,
                List.of("ovs-b1", "ovs-b2"),
                List.of("ovs-m1", "ovs-m2", "ovs-m3"),
                List.of("ovs-e1", "ovs-e2"),
                List.of(),
                ran,
                List.of());
        plans.keep(
                run.id(),
                LabHosts.CLUSTER,
                plan.hash(),
                Json.write(Map.of("plan", plan, "findings", List.of())),
                "surveyBeforeRestart");
        plans.approve(run.id(), "operator");
        runtime.setVariable(run.id(), "planHash", plan.hash());
    }

    private Outcome.Done comparison() {
        String step = "Task_CompareWithBefore";
        CommandRunner runner = transcript.runner(
                wire, new Origin(run.id(), UUID.randomUUID().toString(), step, "operator"), () -> true);
        return (Outcome.Done) compareWithBefore.run(
                new StepContext(run.id(), "work", step, "operator", Map.of(), 0, Instant.now(), runner, stepServices));
    }

    @Test
    void findsNoDifferenceWhereNothingHappened() {
        Outcome.Done done = comparison();

        assertThat(done.variables())
                .containsEntry("differs", false)
                .containsEntry("comparison", "Nothing differs from before the shutdown of 2026-03-14 03:20:00 UTC.");
        assertThat(notes(run)).contains("Nothing differs from before the shutdown of 2026-03-14 03:20:00 UTC.");
    }

    @Test
    void listsWhatIsNotAsItWasAndWritesItDown() {
        byHand("ovs-e1", "virsh destroy web01");
        // a machine that did not run before is noted, but does not count as a difference
        byHand("ovs-m3", "virsh start build01");
        byHand("ovs-m2", "service ovs-workers stop");
        hosts.fault("ovs-e2", "unreachable", Map.of());

        Outcome.Done done = comparison();

        assertThat(done.variables())
                .containsEntry("differs", true)
                .containsEntry("comparison", "3 things differ from before the shutdown of 2026-03-14 03:20:00 UTC.");
        assertThat(Json.write(done.shown()))
                .contains("\"headline\":\"3 things differ", "virtual machine web01", "ovs-workers")
                .doesNotContain("build01");
        assertThat(notes(run))
                .contains(
                        "ovs-e1, virtual machine web01: running before, now shut off",
                        "ovs-m2, ovs-workers: running before, now stop/waiting",
                        "ovs-m3, virtual machine build01: not running before, now running")
                .anyMatch(note -> note.startsWith("ovs-e2, node: up before, now not answering: "));
    }

    @Test
    void hasNothingToCompareWithWithoutARecord() {
        for (String shutdown : List.of("", "a-run-without-a-record")) {
            approveRestartPlan(shutdown, List.of());
            int sent = hosts.journal("ovs-m1").size();

            assertThat(comparison().variables())
                    .containsEntry("differs", false)
                    .containsEntry("comparison", "There is no record of the time before: nothing to compare with.");
            assertThat(hosts.journal("ovs-m1")).hasSize(sent);
        }
    }
}
