package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes are out in the lab, where each holds transaction logs of other nodes. */
@Tag(Part.LAB)
class TwoNodesOutIT extends ScenarioIT {
    private void finish(String runbook, String setting, String value, String end) {
        Run run = start(runbook, Map.of("cluster", cluster(), setting, value, "reason", "repair"));
        run.approve();
        assertThat(run.end()).isEqualTo(end);
    }

    @Test
    void theSecondNodeReturnsFirst() {
        finish("open-vstorage-stop-server", "node", "ovs-e1", "End_ServerIsOff");
        finish("open-vstorage-stop-server", "node", "ovs-e2", "End_ServerIsOff");

        finish("open-vstorage-restart", "leaveOut", "ovs-e1", "End_EnvironmentIsBack");

        assertThat(byHand("ovs-e2", "virsh domstate web02")).startsWith("running");
    }
}
