package io.quiesce.scenario.openvstorage;

import static io.quiesce.scenario.ShownFindings.ANY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.openvstorage.restart.RestartCode;
import io.quiesce.openvstorage.shutdown.ShutdownCode;
import io.quiesce.plan.Caution;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.ShownFindings;
import io.quiesce.transcript.Cautions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A restart restores the state from before the shutdown, and shows any differences to a person. */
@Tag("matrix")
class RestartIT extends ScenarioIT {

    private static final String SHUT_DOWN = "open-vstorage-shutdown";
    private static final String RESTART = "open-vstorage-restart";

    @BeforeEach
    void nobodyShutAnythingDownBefore() {
        jdbc.sql("delete from shutdown_record").update();
    }

    private Run approvedRun(String runbook, String cluster) {
        Run run = start(
                runbook, Map.of("cluster", cluster, "reason", "power work in the server room", "drainLimit", "PT20S"));
        run.approve();
        return run;
    }

    private void shutDown() {
        assertThat(approvedRun(SHUT_DOWN, LabHosts.CLUSTER).end()).isEqualTo("End_EnvironmentIsOff");
    }

    private Run restart() {
        return approvedRun(RESTART, LabHosts.CLUSTER);
    }

    private List<String> startedMachines(LabHosts of) {
        return of.sortedNodesAndObjectsOf("vm started");
    }

    private List<String> stoppedMachines(LabHosts of) {
        return of.sortedNodesAndObjectsOf("vm stopped");
    }

    /** Inserts a made-up shutdown record for the restart to compare with. */
    private void recordOfAShutdown(String services) {
        jdbc.sql("insert into shutdown_record (root_id, cluster, made_at, body) values ('earlier', ?, now(), ?)")
                .params(
                        LabHosts.CLUSTER,
                        """
                        {"machines": [], "services": {%s}, "known": [], "flushed": false, "failed": [], "leftOut": [],
                         "stopped": [], "roles": {"ovs-m1": "master", "ovs-m2": "master", "ovs-m3": "master",
                         "ovs-e1": "extra", "ovs-e2": "extra", "ovs-b1": "backend", "ovs-b2": "backend"}}
                        """
                                .formatted(services))
                .update();
    }

    /** The environment never went off. Without this its machines would stay off, and no page would name them. */
    @Test
    void theMachinesOfAShutdownThatWasAbortedInTheFlushComeBack() {
        hosts.fault("ovs-m2", "frozen-flush", Map.of());
        Run down = approvedRun(SHUT_DOWN, LabHosts.CLUSTER);
        down.awaitTask("Task_DecideLongFlush");
        assertThat(down.abort("operator", "the power work was called off").status())
                .isEqualTo(202);
        assertThat(down.end()).isEqualTo("End_ShutdownWasAborted");
        assertThat(stoppedMachines(hosts)).isNotEmpty();
        hosts.mend("ovs-m2", "frozen-flush");

        Run run = start(RESTART, Map.of("cluster", LabHosts.CLUSTER, "reason", "the work was called off"));
        assertThat(run.shown("Task_ApprovePlan", "planView").asText())
                .contains("start the virtual machines again", "by operator, which was broken off", "web01");
        ShownFindings.of(run).assertLacks(RestartCode.NO_RECORD);
        run.approve();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(startedMachines(hosts)).isEqualTo(stoppedMachines(hosts));
    }

    /** Takes the two minutes for which the restart waits for the upload. */
    @Test
    void unflushedDataIsFollowedUntilItIsInTheBackend(@Autowired Cautions cautions) {
        hosts.fault("ovs-m1", "frozen-flush", Map.of());
        Run down = approvedRun(SHUT_DOWN, LabHosts.CLUSTER);
        down.decide("operator", "Task_DecideLongFlush", "proceed");
        down.decide("approver", "Task_ConfirmForce", "confirm");
        assertThat(down.end()).isEqualTo("End_EnvironmentIsOff");
        assertThat(cautions.of(down.id()))
                .filteredOn(Caution::stillHolds)
                .extracting(Caution::node)
                .contains("ovs-m1");
        assertThat(checkNow().path("state").asText()).isEqualTo("serves-no-data");

        Run run = start(RESTART, Map.of("cluster", LabHosts.CLUSTER, "reason", "the power is back"));
        ShownFindings.of(run).assertHas(RestartCode.UNFLUSHED, "ovs-m1", "up to " + ShownFindings.ANY);
        run.approve();
        assertThat(run.shown("Task_ReviewDifferences", "differences").asText()).contains("ovs-m1", "unflushed data");
        assertThat(cautions.of(run.id()))
                .filteredOn(Caution::stillHolds)
                .extracting(Caution::node)
                .containsExactly("ovs-m1");
        hosts.mend("ovs-m1", "frozen-flush");
        run.decide("operator", "Task_ReviewDifferences", "retry");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(cautions.of(run.id())).extracting(Caution::kind).containsOnly(Caution.Kind.ALL_CLEAR);
        assertThat(cautions.of(down.id())).noneMatch(Caution::stillHolds);
        assertThat(hosts.snapshotsLeft()).isEmpty();
        JsonNode state = checkNow();
        assertThat(state.path("state").asText()).as(state.toString()).isEqualTo("serves-data");
    }

    private JsonNode checkNow() {
        Desk desk = new Desk(port, "operator");
        desk.post("/clusters/%s/check".formatted(LabHosts.CLUSTER), Map.of());
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> desk.get("/clusters/" + LabHosts.CLUSTER).body(), state -> !state.path("checking")
                        .asBoolean());
    }

    @Test
    void odditiesFromBeforeTheShutdownAreNoDifference() {
        hosts.fault("ovs-m2", "service-will-not-start", Map.of("service", "nginx"));
        byHand("ovs-e1", "virsh destroy web01");
        hosts.power("ovs-e2", "off");
        Run down = start(SHUT_DOWN, SHUTDOWN);
        ShownFindings.of(down).assertHas(ShutdownCode.OFF_ALREADY);
        down.approve();
        // the volumes of the node that is off cannot be flushed
        down.decide("operator", "Task_ResolveFailure", "skip");
        assertThat(down.end()).isEqualTo("End_EnvironmentIsOff");

        Run run = restart();

        // only the skipped flush is left to review: its node stays off, so nothing proves it
        assertThat(run.shown("Task_ReviewDifferences", "differences").asText())
                .contains("unflushed data")
                .doesNotContain("nginx", "web01");
        run.decide("operator", "Task_ReviewDifferences", "accept");
        assertThat(run.end()).isEqualTo("End_EnvironmentIsBackWithOpenIssues");
        assertThat(hosts.off()).containsExactly("ovs-e2");
        assertThat(startedMachines(hosts)).isNotEmpty().doesNotContain("ovs-e1 web01");
        assertThat(hosts.effects("service started"))
                .noneMatch(effect -> effect.object().equals("nginx"));
    }

    @Test
    void anEnvironmentWithUpstartComesBackThoughItsBrokersFailAtFirst() {
        shutDown();
        String order =
                jdbc.sql("select body from shutdown_record").query(String.class).single();
        // swaps two masters in the recorded order of stops; "first" is a placeholder
        jdbc.sql("update shutdown_record set body = ?")
                .param(order.replace("\"ovs-m1\",\"at\"", "\"first\",\"at\"")
                        .replace("\"ovs-m2\",\"at\"", "\"ovs-m1\",\"at\"")
                        .replace("\"first\",\"at\"", "\"ovs-m2\",\"at\""))
                .update();

        Run run = restart();

        assertThat(run.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(run.variable("comparison")).startsWith("Nothing differs");
        assertThat(hosts.off()).isEmpty();
        assertThat(startedMachines(hosts)).isNotEmpty().isEqualTo(stoppedMachines(hosts));
        assertThat(hosts.effects("broker gave up")).isNotEmpty();
    }

    @Test
    void aFailedServiceStaysAnOpenIssueUntilACheckPasses() {
        recordOfAShutdown("\"ovs-e1\": [\"ovs-workers\"]");
        hosts.fault("ovs-e1", "service-will-not-start", Map.of("service", "ovs-workers"));
        Run run = restart();
        run.decide("operator", "Task_ResolveServices", "accept");
        assertThat(run.shown("Task_ReviewDifferences", "differences").asText()).contains("ovs-e1", "ovs-workers");

        hosts.mend("ovs-e1", "service-will-not-start");
        run.decide("operator", "Task_ReviewDifferences", "retry");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(new Desk(port, "auditor")
                        .get("/runs/" + run.id() + "/reports/1.md")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void abandoningTheCheckOfServicesAbandonsTheRestart() {
        hosts.fault("ovs-e1", "service-will-not-start", Map.of("service", "ovs-workers"));
        Run run = restart();

        run.decide("operator", "Task_ResolveServices", "abandon");

        assertThat(run.end()).isEqualTo("End_RestartWasAbandoned");
        assertThat(notes(run)).anyMatch(note -> note.startsWith("ovs-e1 is up"));
    }

    @Test
    void aRecordThatWasUsedNeedsConsent() {
        recordOfAShutdown("");
        assertThat(restart().end()).isEqualTo("End_EnvironmentIsBack");

        Run again = start(RESTART, Map.of("cluster", LabHosts.CLUSTER, "reason", "once more"));

        ShownFindings.of(again).assertHas(RestartCode.RESTORED_BEFORE, ANY + "a restart of operator" + ANY);
        again.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(again.end()).isEqualTo("End_RestartWasAbandoned");
    }
}
