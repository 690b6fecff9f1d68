package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.Target;
import io.quiesce.scenario.Run;
import io.quiesce.support.Part;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Veritas nodes go off and come back. */
@Tag(Part.LAB)
class PowerCycleIT extends LayoutScenarioIT {

    private Run approved(String runbook) {
        Run run = start(runbook, Map.of("cluster", cluster(), "reason", "power work"));
        run.approve();
        return run;
    }

    @Test
    void aNodeThatHasLeftIsStoppedWithoutAPanicAndSwitchedOnByItsRejoin() throws IOException {
        Set<String> before = layout.inService();
        assertEndsGreen(leaving("vx-3"), LEFT);

        Run stop = start("vxvm-stop-node", variablesFor("vx-3"));
        stop.approve();
        assertEndsGreen(stop, "End_NodeIsOff");
        assertThat(hosts.off()).containsExactly("vx-3");

        assertEndsGreen(rejoining("vx-3"), BACK);
        assertThat(layout.inService()).isEqualTo(before);
        assertThat(hosts.effects("panic")).isEmpty();
    }

    @Test
    void afterACrashTheRestartWaitsForALateNodeAndForcesNothing() {
        hosts.nodes().forEach(node -> hosts.power(node, "off"));
        hosts.fault("vx-4", "does-not-boot", Map.of());
        awaitUntil(() -> hosts.off().size() == hosts.nodes().size());

        Run restart = approved("vxvm-restart");
        awaitUntil(
                () -> wire.run(new Target(cluster(), "vx-1"), Command.readOnly("is-up", "true", Duration.ofSeconds(10)))
                        instanceof CommandResult.Exited);
        assertThat(byHand("vx-1", "gabconfig -a"))
                .contains("GAB Port Memberships")
                .doesNotContain("Port a");
        hosts.fix("vx-4", "does-not-boot");
        hosts.power("vx-4", "off");
        hosts.power("vx-4", "on");

        assertEnd(restart, "End_ClusterIsBack");
        assertThat(happened("panic")).hasSize(hosts.nodes().size());
        assertThat(happened("seeded")).containsExactly("vx-4");
        assertThat(happened("resync done")).contains("oradg/oravol");
        assertThat(happened("joined cluster")).containsExactlyInAnyOrderElementsOf(hosts.nodes());
        assertThat(sent("gabconfig -x") + sent("-force")).isZero();
    }
}
