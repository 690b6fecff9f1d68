package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YieldTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a run that has changed nothing,     true,  false, false, false, false, 0,   true,  END",
        "a node that is being put back,      true,  true,  false, false, false, 299, true,  WAIT",
        "the same after five minutes,        true,  true,  true,  false, false, 300, true,  END",
        "the same once the power is back,    true,  true,  true,  false, false, 900, false, WAIT",
        "a reboot that was refused,          true,  true,  false, true,  true,  0,   true,  SKIP",
        "any other question,                 true,  true,  false, true,  false, 0,   true,  END",
        "that question with the power back,  true,  true,  false, true,  false, 0,   false, WAIT",
        "a restart during a change,          false, true,  true,  false, false, 0,   true,  WAIT",
        "a restart between two changes,      false, true,  false, false, false, 0,   true,  END"
    })
    void decides(
            String name,
            boolean onNode,
            boolean changed,
            boolean changing,
            boolean asks,
            boolean asksToReboot,
            int seconds,
            boolean urgent,
            Yield expected) {
        Yield.Worker worker = new Yield.Worker(onNode, changed, changing, asks, asksToReboot, true);

        assertThat(Yield.of(worker, Duration.ofSeconds(seconds), urgent))
                .as(name)
                .isEqualTo(expected);
    }

    @Test
    void aRefusedStopEndsAlsoWhenThePowerIsBack() {
        Yield.Worker stop = new Yield.Worker(true, true, false, true, true, false);

        assertThat(Yield.of(stop, Duration.ZERO, false)).isEqualTo(Yield.END);
    }
}
