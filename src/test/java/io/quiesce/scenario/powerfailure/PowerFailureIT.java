package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.basics.Json;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.openvstorage.PowerScenarioIT;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/** The power fails, and nobody is there to answer. */
class PowerFailureIT extends PowerScenarioIT {

    @TempDir
    Path directory;

    private List<String> alarms(String run) {
        return jdbc.sql("select subject from matter where kind = 'ALARM' and root_id = ?")
                .param(run)
                .query(String.class)
                .list();
    }

    @Test
    void aShutdownThatTwoPeopleApprovedBeforeBeginsByItself() {
        approveInAdvance();

        assertThat(ups().get(REPORT).body().at("/0/approved").asBoolean()).isTrue();
        Desk.Answer begun = ups().post(REPORT, null);

        assertThat(begun.status()).isEqualTo(202);
        Run run = new Run(port, begun.body().at("/0/run").asText());
        await().atMost(PATIENCE).until(() -> !decisions(run).isEmpty());
        assertThat(decisions(run).get(0).path("person").asText()).isEqualTo("approver");
        assertThat(decisions(run).get(0).path("comment").asText())
                .startsWith("Approved in advance by operator and approver on ")
                .endsWith(": batteries");
        assertThat(alarms(run.id())).as("that it has begun").hasSize(1);
        assertThat(ups().post(REPORT, null).body().at("/0/text").asText())
                .isEqualTo("A shutdown is on its way already.");
        run.abort("operator", "the power is back");
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aRepeatedReportNeverOverrulesAPerson() {
        Run aborted = reportPowerFailure(() -> {});
        aborted.abort("operator", "the generator runs");
        assertThat(ups().post(REPORT, null).body().at("/0/state").asText())
                .as("while the run cleans up")
                .isEqualTo("ignored");
        aborted.end();
        Desk.Answer withRefusedCluster = ups().post(REPORT + "&cluster=ceph-lab", null);
        assertThat(withRefusedCluster.body().findValuesAsText("state")).containsExactly("ignored", "refused");
        assertThat(leases()).isZero();

        ups().delete(REPORT);
        Run rejected = reportPowerFailure(() -> {});
        rejected.decide("operator", "Task_ApprovePlan", "reject");
        rejected.end();

        Desk.Answer repeated = ups().post(REPORT, null);
        assertThat(repeated.status()).isEqualTo(200);
        assertThat(repeated.body().at("/0/run").asText()).isEqualTo(rejected.id());
        assertThat(leases()).isZero();
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void installedCopiesOfTheEarlierScriptGoOnWorking() throws IOException {
        callScript("src/test/resources/ups/first-version", "fails");
        Run run = awaitShutdown();

        callScript("src/test/resources/ups/first-version", "back");

        assertThat(endWithoutPeople(run)).isEqualTo("End_PlanWasRejected");
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aBmcThatRefusesTheLoginIsAskedOnlyOnceMore(@Autowired ApplicationContext context) {
        approveInAdvance();
        hosts.fault("ovs-e1", "bmc-wrong-password", Map.of());
        Run run = reportPowerFailure(() -> {});
        await().atMost(PATIENCE).until(() -> probesOutsideSteps(run) > 0);

        ReflectionTestUtils.invokeMethod(context.getBean("silentBmcs"), "probeAll");

        assertThat(probesOutsideSteps(run)).isOne();
        run.delete();
    }

    private long probesOutsideSteps(Run run) {
        String sql =
                "select count(*) from command where root_id = ? and step = 'Power failure' and ended_at is not null";
        return jdbc.sql(sql).param(run.id()).query(Long.class).single();
    }

    /** Without its state file, the script of earlier releases goes on repeating a refused report after the failure. */
    @Test
    void aRetryOfTheEarlierScriptStartsNothingAfterThePowerIsBack() throws Exception {
        String both = REPORT + "&cluster=ceph-lab";
        Run run = new Run(port, postByCurl(both).at("/0/run").asText());
        ups().delete(both);
        run.abort("operator", "the power is back");
        run.end();

        jdbc.sql("update power_failure set refused_at = ? where refused_at is not null")
                .param(OffsetDateTime.now().minusSeconds(15))
                .update();

        assertThat(postByCurl(both).findValuesAsText("state")).containsExactly("ignored", "ignored");
        assertThat(leases()).isZero();
    }

    private JsonNode postByCurl(String path) throws IOException {
        Process curl = new ProcessBuilder(
                        "curl",
                        "-s",
                        "--noproxy",
                        "*",
                        "-u",
                        "powersupply:lab",
                        "-X",
                        "POST",
                        "http://127.0.0.1:" + port + path)
                .start();
        return Json.readTree("the answer", new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void whetherAClusterIsOffIsAskedOfItsNodes() {
        approveInAdvance();
        Run first = reportPowerFailure(() -> {});
        assertThat(endWithoutPeople(first)).isEqualTo("End_EnvironmentIsOff");
        assertThat(ups().post(REPORT, null).body().at("/0/state").asText()).isEqualTo("off");
        ups().delete(REPORT);
        assertThat(ups().post(REPORT, null).body().at("/0/state").asText()).isEqualTo("off");
        assertThat(desk("auditor").file("/runs/" + first.id() + "/record.html")).isNotEmpty();

        List<String> off = hosts.off();
        hosts.power(off.get(off.size() - 1), "on");

        Run second = reportPowerFailure(() -> {});
        assertThat(second.id()).isNotEqualTo(first.id());
        second.delete();
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aPlanIsMadeAgainWhenASilentBmcAnswers() {
        approveInAdvance();
        hosts.fault("ovs-e1", "bmc-dead", Map.of());
        Run first = reportPowerFailure(() -> {});
        String task = first.awaitTask("Task_ApprovePlan");
        await().atMost(PATIENCE).until(() -> alarms(first.id()).stream().anyMatch(subject -> subject.contains(task)));

        hosts.mend("ovs-e1", "bmc-dead");

        assertThat(endWithoutPeople(first)).isEqualTo("End_PlanWasRejected");
        Run second = awaitShutdown();
        await().atMost(PATIENCE).until(() -> !decisions(second).isEmpty());
        assertThat(decisions(second).get(0).path("comment").asText()).startsWith("Approved in advance");
        second.abort("operator", "the test is over");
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

        callScript("docs/ups/quiesce-power-failure", "fails");
        Run run = awaitShutdown();
        String task = run.awaitTask("Task_ApprovePlan");

        await().atMost(PATIENCE)
                .until(() -> alarms(run.id()).stream().anyMatch(subject -> subject.startsWith("alarm-" + task)));
        assertThat(run.tasks()).containsExactly("Task_ApprovePlan");
        run.decide("operator", "Task_ApprovePlan", "reject");
        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        assertThat(alarms(run.id())).hasSize(2);
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aPlanThatWaitsIsRejectedWhenThePowerIsBack() {
        Run run = reportPowerFailure(() -> {});
        run.awaitTask("Task_ApprovePlan");

        assertThat(ups().delete(REPORT).body().at("/0/run").asText()).isEqualTo(run.id());

        assertThat(run.end()).isEqualTo("End_PlanWasRejected");
        assertThat(decisions(run).get(0).path("comment").asText())
                .isEqualTo("The power is back, as powersupply reported.");
        assertThat(ups().delete(REPORT).body()).as("nothing is on").isEmpty();
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void aPlanThatComesTooLateIsForPeople() {
        approveInAdvance();

        assertThat(whyItWaits(() -> jdbc.sql("update power_failure_run set reported_at = ?")
                        .param(OffsetDateTime.now().minusHours(1))
                        .update()))
                .contains("Nobody has reported since ");
    }

    @Tag("matrix")
    @Tag("ci")
    @Test
    void whoIsNoApproverAnyMoreHasApprovedNothing() {
        approveInAdvance();
        jdbc.sql("update approval_in_advance set approved_by = 'auditor'").update();

        assertThat(ups().get(REPORT).body().at("/0/approved").asBoolean()).isFalse();
        assertThat(whyItWaits(() -> {})).contains("auditor, who approved it in advance, is no approver any more.");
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

    /** Calls a script as a UPS daemon does. */
    private void callScript(String path, String event) throws IOException {
        Path login =
                Files.writeString(directory.resolve("login"), "machine 127.0.0.1 login powersupply password lab\n");
        ProcessBuilder script = new ProcessBuilder(path, event).inheritIO();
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

        Desk.Answer refused = ups().post(REPORT, null);

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.body().at("/0/text").asText()).contains("Check services and vPools", "operator");
        assertThat(alarms("")).hasSize(1);
        check.decide("operator", "Task_ResolveServices", "abandon");
        check.end();
    }

    @Test
    void anInvalidPowerReportRaisesAnAlarmAndStartsNoRun() {
        Desk.Answer unnamed = ups().post("/power-failure", null);
        assertThat(unnamed.status()).isEqualTo(409);
        assertThat(unnamed.body().at("/0/text").asText()).contains("named no cluster");
        assertThat(ups().post("/power-failure?cluster=nope", null).status()).isEqualTo(409);
        assertThat(ups().post("/power-failure?cluster=" + "x".repeat(256), null).status())
                .isEqualTo(400);
        assertThat(alarms("")).hasSize(2);
        assertThat(desk("auditor").post(REPORT, null).status()).isEqualTo(403);
        assertThat(ups().get("/runs/x/live").status())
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
