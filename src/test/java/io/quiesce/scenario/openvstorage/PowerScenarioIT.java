package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.time.Duration;
import java.time.LocalDate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** The base of the scenarios of a power failure. Reports use the weakest login that the manual names. */
public abstract class PowerScenarioIT extends ScenarioIT {

    public static final String REPORT = "/power-failure?cluster=" + LabHosts.CLUSTER;

    public static final Duration PATIENCE = Duration.ofMinutes(3);

    @BeforeEach
    @AfterEach
    void nothingIsApprovedOrReported() {
        jdbc.sql("delete from approval_in_advance").update();
        jdbc.sql("delete from power_failure").update();
        jdbc.sql("delete from notice").update();
        jdbc.sql("delete from matter where kind = 'ALARM'").update();
    }

    public Desk desk(String person) {
        return new Desk(port, person);
    }

    public Desk ups() {
        return desk("powersupply");
    }

    public void approveInAdvance() {
        approveInAdvance("cluster=" + LabHosts.CLUSTER);
    }

    /** @param fields such as {@code cluster=site-lab&ifNotReady=go-on} */
    public void approveInAdvance(String fields) {
        String asked = "/in-advance?%s&reason=batteries&until=%s"
                .formatted(fields, LocalDate.now().plusDays(1));
        assertThat(desk("operator").post(asked, null).status()).isEqualTo(302);
        long no =
                jdbc.sql("select no from approval_in_advance").query(Long.class).single();
        assertThat(desk("operator").post("/in-advance/" + no + "/approve", null).status())
                .as("who asked is no second person")
                .isEqualTo(409);
        assertThat(desk("approver").post("/in-advance/" + no + "/approve", null).status())
                .isEqualTo(302);
    }

    public Run reportPowerFailure(Runnable then) {
        Desk.Answer begun = ups().post(REPORT, null);
        assertThat(begun.status()).as(begun.message()).isEqualTo(202);
        then.run();
        return new Run(port, begun.body().at("/0/run").asText());
    }

    public Run awaitShutdown() {
        String sql = "select root_id from power_failure_run where root_id in (select root_id from lease)";
        return new Run(
                port,
                await().atMost(PATIENCE)
                        .until(() -> jdbc.sql(sql).query(String.class).list(), found -> !found.isEmpty())
                        .get(0));
    }

    /** Puts all clusters of the site back as they were. */
    public void resetSite() {
        beginWithAllNew();
        Stream.of("hosts-lab", "ceph-lab", "vx-lab").forEach(cluster -> new LabHosts(port, cluster).reset());
    }

    /** Unlike {@link Run#end}, tolerates a question that stays open until Quiesce answers it. */
    public String endWithoutPeople(Run run) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(run::ended);
        return run.end();
    }

    public JsonNode decisions(Run run) {
        return desk("auditor").get("/runs/" + run.id() + "/live").body().path("decisions");
    }
}
