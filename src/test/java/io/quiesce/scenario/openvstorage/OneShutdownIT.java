package io.quiesce.scenario.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import org.junit.jupiter.api.Test;

/** The one scenario of {@code mvn verify}. It shows that engine, SSH, shells and BMCs work together in real time. */
public class OneShutdownIT extends ScenarioIT {

    @Test
    void anEnvironmentGoesOffWithEachChangeMadeOnce() {
        Run run = startAndApprove();

        assertThat(run.end()).as(String.join("\n", notes(run))).isEqualTo("End_EnvironmentIsOff");
        hosts.assertShutDownWithEachActDoneOnce();
        assertThat(leases()).isZero();
    }
}
