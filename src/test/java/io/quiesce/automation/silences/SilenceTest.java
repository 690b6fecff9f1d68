package io.quiesce.automation.silences;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SilenceTest {

    @ParameterizedTest
    @CsvSource({
        "WORKS,   false, false,  0, RENEW",
        "WORKS,   false, false,  4, LEAVE",
        "WORKS,   false, false,  2, RENEW",
        "WAITS,   false, false,  1, LEAVE",
        "WAITS,   false, false, -9, LEAVE",
        "IS_OVER, false, false,  4, END",
        "WORKS,   true,  false,  4, LAST_UNTIL_RESTART",
        "IS_OVER, true,  false,  4, LAST_UNTIL_RESTART",
        "IS_OVER, true,  true,  99, LEAVE",
        "IS_OVER, true,  true,  -1, END",
        // the node is up again
        "WORKS,   false, true,  99, RENEW",
        "WAITS,   false, true,  99, RENEW",
        "IS_OVER, false, true,  99, END"
    })
    void followsItsRunAndItsNode(
            Silence.Run run, boolean isShutDown, boolean isLong, int minutesLeft, Silence.Next next) {
        Silence silence =
                new Silence("web", "web-1", "run", "id", Instant.EPOCH.plusSeconds(60L * minutesLeft), isLong, 0);

        assertThat(silence.next(run, isShutDown, Instant.EPOCH, Duration.ofMinutes(5)))
                .isEqualTo(next);
    }
}
