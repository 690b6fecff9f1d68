package io.quiesce.scenario.vxvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service group does not stop. If a person skips it, the drain shows it again and reports being stuck. */
@Tag("matrix")
class HaltFailsIT extends VxScenarioIT {

    @Test
    void aGroupThatIsSkippedIsSeenInTheDrainAndKeepsTheNodeIn() {
        hosts.fault("vx-3", "group-will-not-stop", Map.of("group", "oradb"));
        Run run = leaving("vx-3");

        run.decide("operator", "Task_ResolveFailure", "skip");

        assertThat(run.shown("Task_DecideLongDrain", "drain").toString()).contains("oracle", "stuck");
        run.decide("operator", "Task_DecideLongDrain", "abandon");
        run.decide("operator", "Task_DecidePutBack", "leave-as-is");
        assertEnd(run, "End_LeaveWasAbandoned");
        assertThat(hosts.effects("leave begun")).isEmpty();
    }
}
