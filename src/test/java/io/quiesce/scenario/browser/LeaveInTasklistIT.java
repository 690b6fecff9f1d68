package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.vxvm.LayoutScenarioIT;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Scenarios in which the node vf-2 leaves and rejoins in Tasklist. */
abstract class LeaveInTasklistIT extends LayoutScenarioIT {

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @Override
    public String cluster() {
        return "vx-lab-failover";
    }

    Run startAndApprove(Tasklist tasklist, String runbook, String drainLimit) {
        tasklist.openStartForm(runbook, cluster());
        tasklist.select("Node", "vf-2");
        tasklist.fill("Reason", "New HBA");
        tasklist.unfoldOptions();
        tasklist.fill("Timeout", drainLimit);
        tasklist.start();
        tasklist.opensWithAnswersInSight("Approve plan");
        JsonNode runs = new Desk(port, "auditor")
                .get("/engine-rest/process-instance?processDefinitionKey=" + runbook)
                .body();
        assertThat(runs).hasSize(1);
        tasklist.tickWarnings();
        tasklist.press("Approve and start now");
        return new Run(port, runs.at("/0/id").asText(), cluster() + "/vf-2");
    }
}
