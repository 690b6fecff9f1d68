package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.support.Part;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The restart of an early release, whose brokers give up when they boot in the wrong order. */
@Tag(Part.LAB)
class RestartIT extends ScenarioIT {

    private static final String SHUT_DOWN = "open-vstorage-shutdown";
    private static final String RESTART = "open-vstorage-restart";

    @BeforeEach
    void nobodyShutAnythingDownBefore() {
        jdbc.sql("delete from memo where name = 'shutdown'").update();
    }

    private Run approvedRun(String runbook) {
        Run run = start(
                runbook,
                Map.of("cluster", cluster(), "reason", "power work in the server room", "drainLimit", "PT20S"));
        run.approve();
        return run;
    }

    @Test
    void anEnvironmentWithUpstartComesBackThoughItsBrokersFailAtFirst() {
        assertThat(approvedRun(SHUT_DOWN).end()).isEqualTo("End_EnvironmentIsOff");
        String order = jdbc.sql("select body from memo where name = 'shutdown'")
                .query(String.class)
                .single();
        // swaps two masters in the recorded order of stops; "first" is a placeholder
        jdbc.sql("update memo set body = ? where name = 'shutdown'")
                .param(order.replace("\"ovs-m1\",\"at\"", "\"first\",\"at\"")
                        .replace("\"ovs-m2\",\"at\"", "\"ovs-m1\",\"at\"")
                        .replace("\"first\",\"at\"", "\"ovs-m2\",\"at\""))
                .update();

        Run run = approvedRun(RESTART);

        assertThat(run.end()).isEqualTo("End_EnvironmentIsBack");
        assertThat(run.variable("comparison")).startsWith("No differences");
        assertThat(notes(run)).noneMatch(note -> note.startsWith("The final check found"));
        assertThat(hosts.off()).isEmpty();
        assertThat(hosts.sortedNodesAndObjectsOf("vm started"))
                .isNotEmpty()
                .isEqualTo(hosts.sortedNodesAndObjectsOf("vm stopped"));
        assertThat(hosts.effects("broker gave up")).isNotEmpty();
    }
}
