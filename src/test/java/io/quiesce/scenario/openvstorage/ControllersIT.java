package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Management controllers reveal power states that the network alone does not show. */
@Tag("matrix")
class ControllersIT extends ScenarioIT {

    @Test
    void asksAboutAnExtraWhosePowerNobodyCanTell() {
        hosts.fault("ovs-e2", "bmc-wrong-password", Map.of());
        Run run = startAndApprove();

        assertThat(run.shown("Task_ResolveFailure", "failure").asText())
                .contains(
                        "ovs-e2",
                        "its power state could not be read",
                        "refused the login of 'admin'",
                        "Correct the login there or in the inventory, then retry.");
        assertThat(hosts.off()).containsExactly("ovs-e1", "ovs-e2");
        hosts.mend("ovs-e2", "bmc-wrong-password");
        run.decide("operator", "Task_ResolveFailure", "retry");

        assertThat(run.end()).isEqualTo("End_EnvironmentIsOff");
    }
}
