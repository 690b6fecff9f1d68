package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The power fails, and nobody is there to answer. */
class PowerFailureIT extends ScenarioIT {

    private static final String REPORT = "/power-failure?cluster=" + LabHosts.CLUSTER;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    Path directory;

    @BeforeEach
    @AfterEach
    void nothingIsApprovedAndNobodyIsTold() {
        jdbc.sql("delete from approval_in_advance").update();
        jdbc.sql("delete from matter where kind = 'ALARM'").update();
    }

    private Desk desk(String person) {
        return new Desk(port, person);
    }

    private void approveInAdvance() {
        String asked = "/in-advance?cluster=%s&reason=batteries&until=%s"
                .formatted(LabHosts.CLUSTER, LocalDate.now().plusDays(1));
        assertThat(desk("operator").post(asked, null).status()).isEqualTo(302);
        long no =
                jdbc.sql("select no from approval_in_advance").query(Long.class).single();
        assertThat(desk("operator").post("/in-advance/" + no + "/approve", null).status())
                .as("who asked is no second person")
                .isEqualTo(409);
        assertThat(desk("approver").post("/in-advance/" + no + "/approve", null).status())
                .isEqualTo(302);
    }

    private List<String> alarms(String run) {
        return jdbc.sql("select subject from matter where kind = 'ALARM' and root_id = ?")
                .param(run)
                .query(String.class)
                .list();
    }

    @Test
    void aShutdownThatTwoPeopleApprovedBeforeBeginsByItself() {
        approveInAdvance();

        assertThat(desk("operator").get(REPORT).body().at("/0/approved").asBoolean())
                .isTrue();
        Desk.Answer begun = desk("operator").post(REPORT, null);

        assertThat(begun.status()).isEqualTo(202);
        Run run = new Run(port, begun.body().at("/0/run").asText());
        await().atMost(PATIENCE).until(() -> !decisions(run).isEmpty());
        assertThat(decisions(run).get(0).path("person").asText()).isEqualTo("approver");
        assertThat(decisions(run).get(0).path("comment").asText())
                .startsWith("Approved in advance by operator and approver on ")
                .endsWith(": batteries");
        assertThat(alarms(run.id())).as("that it has begun").hasSize(1);
        assertThat(desk("operator").post(REPORT, null).body().at("/0/text").asText())
                .isEqualTo("A shutdown is on its way already.");
        run.abort("operator", "the power is back");
    }

    private JsonNode decisions(Run run) {
        return desk("auditor").get("/runs/" + run.id() + "/live").body().path("decisions");
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aShutdownWithoutEarlierApprovalWaitsForAPerson() throws Exception {
        hosts.fault("ovs-e2", "unreachable", Map.of());
        approveInAdvance();

        assertThat(new String(desk("auditor").file("/in-advance"), StandardCharsets.UTF_8))
                .contains(LabHosts.CLUSTER + ": approved", "batteries")
                .doesNotContain("Ask an approver");

        Run run = reportByUpsScript();
        String task = run.awaitTask("Task_ApprovePlan");

        await().atMost(PATIENCE)
                .until(() -> alarms(run.id()).stream().anyMatch(subject -> subject.startsWith("alarm-" + task)));
        assertThat(run.tasks()).containsExactly("Task_ApprovePlan");
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        assertThat(alarms(run.id())).hasSize(2);
    }

    @Test
    void aPlanThatWaitsIsRejectedWhenThePowerIsBack() {
        Run run = reportPowerFailure(() -> {});
        run.awaitTask("Task_ApprovePlan");

        assertThat(desk("operator").delete(REPORT).body().at("/0/run").asText()).isEqualTo(run.id());

        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        assertThat(decisions(run).get(0).path("comment").asText())
                .isEqualTo("The power is back, as operator reported.");
        assertThat(desk("operator").delete(REPORT).body()).as("nothing is on").isEmpty();
    }

    @Test
    void aPlanThatComesTooLateIsForPeople() {
        approveInAdvance();

        assertThat(whyItWaits(() -> jdbc.sql("update power_failure_run set reported_at = ?")
                        .param(OffsetDateTime.now().minusHours(1))
                        .update()))
                .contains("Nobody has reported since ");
    }

    @Test
    void whoIsNoApproverAnyMoreHasApprovedNothing() {
        approveInAdvance();
        jdbc.sql("update approval_in_advance set approved_by = 'auditor'").update();

        assertThat(desk("operator").get(REPORT).body().at("/0/approved").asBoolean())
                .isFalse();
        assertThat(whyItWaits(() -> {})).contains("auditor, who approved it in advance, is no approver any more.");
    }

    private Run reportPowerFailure(Runnable then) {
        Desk.Answer begun = desk("operator").post(REPORT, null);
        assertThat(begun.status()).isEqualTo(202);
        then.run();
        return new Run(port, begun.body().at("/0/run").asText());
    }

    /** The notes of a run whose plan nobody has approved. */
    private String whyItWaits(Runnable then) {
        Run run = reportPowerFailure(then);
        String task = run.awaitTask("Task_ApprovePlan");
        await().atMost(PATIENCE).until(() -> alarms(run.id()).stream().anyMatch(subject -> subject.contains(task)));
        run.decide("operator", "Task_ApprovePlan", "reject");
        run.end();
        return desk("auditor")
                .get("/runs/" + run.id() + "/live")
                .body()
                .path("notes")
                .toString();
    }

    /** Reports a power failure as a UPS daemon does. */
    private Run reportByUpsScript() throws IOException {
        Path login =
                Files.writeString(directory.resolve("login"), "machine 127.0.0.1 login powersupply password lab\n");
        ProcessBuilder script = new ProcessBuilder("docs/ups/quiesce-power-failure").inheritIO();
        script.environment()
                .putAll(Map.of(
                        "QUIESCE_LOGIN",
                        login.toString(),
                        "QUIESCE_ADDRESS",
                        "http://127.0.0.1:" + port,
                        "QUIESCE_CLUSTERS",
                        "cluster=" + LabHosts.CLUSTER,
                        "QUIESCE_LATEST",
                        directory.resolve("latest").toString()));
        script.start();
        String shutdowns = "/engine-rest/process-instance?processDefinitionKey=open-vstorage-shutdown";
        JsonNode begun = await().atMost(PATIENCE)
                .until(() -> desk("operator").get(shutdowns).body(), found -> !found.isEmpty());
        return new Run(port, begun.at("/0/id").asText());
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aClusterOnWhichAnotherRunWorksIsNamedToEverybody() {
        hosts.fault("ovs-e1", "service-will-not-start", Map.of("service", "ovs-workers"));
        Run check = start(
                "open-vstorage-health-check",
                Map.of("cluster", LabHosts.CLUSTER, "reason", "before the storm", "drainLimit", "PT5S"));
        check.awaitTask("Task_ResolveServices");

        Desk.Answer refused = desk("operator").post(REPORT, null);

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.body().at("/0/text").asText()).contains("Check services and vPools", "operator");
        assertThat(alarms("")).hasSize(1);
        check.decide("operator", "Task_ResolveServices", "abandon");
        check.end();
    }

    @Test
    void anInvalidPowerReportRaisesAnAlarmAndStartsNoRun() {
        Desk.Answer unnamed = desk("powersupply").post("/power-failure", null);
        assertThat(unnamed.status()).isEqualTo(409);
        assertThat(unnamed.body().at("/0/text").asText()).contains("named no cluster");
        assertThat(desk("powersupply").post("/power-failure?cluster=nope", null).status())
                .isEqualTo(409);
        assertThat(alarms("")).hasSize(2);
        assertThat(desk("auditor").post(REPORT, null).status()).isEqualTo(403);
        assertThat(desk("powersupply").get("/runs/x/live").status())
                .as("it may do nothing else")
                .isEqualTo(403);
        assertThat(desk("operator")
                        .post("/in-advance?cluster=ovs-lab&reason=x&until=2020-01-01", null)
                        .status())
                .isEqualTo(400);
        assertThat(desk("auditor")
                        .post("/in-advance?cluster=ovs-lab&reason=x&until=2099-01-01", null)
                        .status())
                .isEqualTo(403);
        assertThat(leases()).isZero();
    }
}
