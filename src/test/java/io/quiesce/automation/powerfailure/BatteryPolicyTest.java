package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.automation.powerfailure.BatteryPolicy.Yield;
import io.quiesce.automation.powerfailure.BatteryPolicy.YieldingRunState;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

class BatteryPolicyTest {

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/battery-policy.txt", delimiter = '|')
    void decides(String situation, String facts, String hosts, String expected) {
        BatteryMove move = BatteryPolicy.next(SituationWords.of(facts, hosts));

        String nodes = move.hosts().stream().map(host -> " " + host.node()).collect(Collectors.joining());
        String answer = move.answer()
                .map(said -> " " + said.state() + (said.repeat() ? " repeat" : ""))
                .orElse("");
        assertThat(move.kind() + nodes + answer).as(situation).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a run that has changed nothing,     true,  false, false, false, false, 0,   true,  ABORT",
        "a node that is being put back,      true,  true,  false, false, false, 299, true,  WAIT",
        "the same after five minutes,        true,  true,  true,  false, false, 300, true,  ABORT",
        "the same once the power is back,    true,  true,  true,  false, false, 900, false, WAIT",
        "a reboot that was refused,          true,  true,  false, true,  true,  0,   true,  SKIP",
        "any other question,                 true,  true,  false, true,  false, 0,   true,  ABORT",
        "that question with the power back,  true,  true,  false, true,  false, 0,   false, WAIT",
        "a restart during a change,          false, true,  true,  false, false, 0,   true,  WAIT",
        "a restart between two changes,      false, true,  false, false, false, 0,   true,  ABORT"
    })
    void endsARun(
            String name,
            boolean onNode,
            boolean changed,
            boolean changing,
            boolean asks,
            boolean asksToReboot,
            int seconds,
            boolean urgent,
            Yield expected) {
        YieldingRunState yieldingRunState = new YieldingRunState(onNode, changed, changing, asks, asksToReboot, true);

        assertThat(BatteryPolicy.howToEnd(yieldingRunState, Duration.ofSeconds(seconds), urgent))
                .as(name)
                .isEqualTo(expected);
    }

    @Test
    void aRefusedStopEndsAlsoWhenThePowerIsBack() {
        YieldingRunState stop = new YieldingRunState(true, true, false, true, true, false);

        assertThat(BatteryPolicy.howToEnd(stop, Duration.ZERO, false)).isEqualTo(Yield.ABORT);
    }
}
