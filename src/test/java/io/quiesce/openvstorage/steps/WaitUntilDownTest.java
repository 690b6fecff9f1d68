package io.quiesce.openvstorage.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.Target;
import io.quiesce.power.PowerState;
import io.quiesce.power.PowerState.On;
import io.quiesce.power.PowerState.PowerUnknown;
import io.quiesce.steps.Sighting;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WaitUntilDownTest {

    private static final Target N1 = new Target("ovs", "n1");
    private static final Target N2 = new Target("ovs", "n2");

    @Test
    void findsNodesWhosePowerControlRefusesTheLogin() {
        Sighting lockedOut = seen(new PowerUnknown("the controller refused the login (401)", true));

        assertThat(WaitUntilDown.lockedOut(Map.of(N1, lockedOut, N2, seen(new On()))))
                .containsExactly("n1");
        assertThat(WaitUntilDown.lockedOut(Map.of(N1, seen(new PowerUnknown("it did not answer within 10 s")))))
                .isEmpty();
    }

    private static Sighting seen(PowerState power) {
        return new Sighting(new NotStarted(Reason.REFUSED, "closed"), Optional.of(power));
    }

    @Test
    void looksOftenAtFirstAndEverMoreSeldom() {
        assertThat(WaitUntilDown.pause(Duration.ZERO)).isEqualTo(Duration.ofMillis(200));
        assertThat(WaitUntilDown.pause(Duration.ofSeconds(10))).isEqualTo(Duration.ofSeconds(1));
        assertThat(WaitUntilDown.pause(Duration.ofHours(1))).isEqualTo(Duration.ofSeconds(2));
    }
}
