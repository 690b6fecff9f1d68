package io.quiesce.scenario.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.Run;
import io.quiesce.scenario.vxvm.LayoutScenarioIT;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Scenarios in which Veritas nodes leave and rejoin in Tasklist, by default vf-2. */
abstract class LeaveInTasklistIT extends LayoutScenarioIT {

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @Override
    public String cluster() {
        return "vx-lab-failover";
    }

    Run startAndApprove(Tasklist tasklist, String runbook, String drainLimit) {
        return startAndApprove(tasklist, runbook, "vf-2", drainLimit);
    }

    /** @param node empty for a run of the whole cluster */
    Run startAndApprove(Tasklist tasklist, String runbook, String node, String drainLimit) {
        tasklist.openStartForm(runbook, cluster());
        if (!node.isEmpty()) {
            tasklist.select("Node", node);
        }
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
        return new Run(port, runs.at("/0/id").asText(), node.isEmpty() ? cluster() : cluster() + "/" + node);
    }
}
