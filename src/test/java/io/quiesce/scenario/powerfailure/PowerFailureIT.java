package io.quiesce.scenario.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.openvstorage.PowerScenarioIT;
import io.quiesce.support.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The power fails, and nobody is there to answer. */
@Tag(Part.PROGRAMS)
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
                .isEqualTo("A shutdown is already in progress.");
        run.abort("operator", "the power is back");
    }

    @Test
    void theScriptReportsAndTakesBack() throws IOException {
        String script = "docs/ups/quiesce-power-failure";
        callScript(script, "fails");
        Run run = awaitShutdown();

        callScript(script, "back");

        assertThat(endWithoutPeople(run)).isEqualTo("End_PlanWasRejected");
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
