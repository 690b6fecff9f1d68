package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Scenarios on the lab's Ceph cluster. */
abstract class CephScenarioIT extends DrawnScenarioIT {

    static final Map<String, Object> WHOLE = Map.of("cluster", "ceph-lab", "reason", "power work");

    @Override
    public String cluster() {
        return "ceph-lab";
    }

    static Map<String, Object> variablesFor(String node) {
        return Run.with(WHOLE, "node", node);
    }

    Run approved(String runbook, Map<String, Object> values) {
        Run run = start(runbook, values);
        run.approve();
        return run;
    }

    void assertEnd(Run run, String end) {
        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo(end);
        assertThat(leases()).isZero();
    }

    /** What the run's page shows. */
    JsonNode page(Run run) {
        return new Desk(port, "operator").get("/runs/" + run.id() + "/live").body();
    }

    /** Presses a button of a page, and returns the run that it starts. */
    Run press(JsonNode button) {
        Desk operator = new Desk(port, "operator");
        assertThat(operator.post(button.path("action").asText(), null).status())
                .as(button.toString())
                .isEqualTo(302);
        JsonNode begun = operator.get("/engine-rest/process-instance?processDefinitionKey="
                        + button.path("runbook").asText())
                .body();
        return new Run(
                port, begun.at("/0/id").asText(), begun.at("/0/businessKey").asText());
    }

    List<String> happened(String effect) {
        return hosts.objectsOf(effect);
    }

    void awaitOutput(String node, String line, String expected) {
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(() -> assertThat(byHand(node, line)).contains(expected));
    }

    /** Asserts that the cluster is as it was at first, with no record of Quiesce left in it. */
    void assertWhole() {
        assertThat(hosts.off()).isEmpty();
        assertThat(byHand("ce-2", "ceph health; ceph config-key dump; ceph pg stat"))
                .startsWith("HEALTH_OK\n{}\n33 pgs: 33 active+clean;");
        awaitOutput("ce-2", "rbd status vms/ledger", "watcher=10.79.0.15");
        assertThat(hosts.services()).allMatch(service -> service.endsWith(" running"));
    }
}
