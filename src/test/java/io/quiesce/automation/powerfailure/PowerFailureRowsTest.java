package io.quiesce.automation.powerfailure;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lease.PlansInMemory;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

class PowerFailureRowsTest {

    private static final Instant FIRST = Instant.parse("2026-03-14T03:00:00Z");
    private static final long HOUR = 3600;

    private final JdbcClient jdbc = JdbcClient.create(PlansInMemory.database());

    @Test
    void aFailureLastsUntilSixHoursAfterItsLastReport() {
        after(0).report("lab");

        assertThat(after(5 * HOUR).report("lab").failedAt()).isEqualTo(FIRST);
        assertThat(after(10 * HOUR).report("lab").failedAt()).isEqualTo(FIRST);
        assertThat(after(16 * HOUR).report("lab").failedAt()).isEqualTo(FIRST.plusSeconds(16 * HOUR));
    }

    @Test
    void theReturnOfThePowerEndsOnlyThatClustersFailure() {
        after(0).report("lab");
        after(0).report("other");

        after(1).back("lab");

        assertThat(after(1).lockAndIsBack("lab")).isTrue();
        assertThat(after(2).report("lab").failedAt()).isEqualTo(FIRST.plusSeconds(2));
        assertThat(after(2).report("other").failedAt()).isEqualTo(FIRST);
    }

    @Test
    void aRenewedFailureBeginsWithItsLastReport() {
        after(0).report("lab");
        after(60).report("lab");

        assertThat(after(61).renew("lab").failedAt()).isEqualTo(FIRST.plusSeconds(60));
    }

    @ParameterizedTest
    @CsvSource({"14, false", "15, true", "19, true", "20, false", "120, false"})
    void onlyAReportInTheRhythmOfTheEarlierScriptIsARetry(long seconds, boolean isRetry) {
        assertThat(after(0).report("lab").expectsRetry(FIRST.plusSeconds(seconds)))
                .isFalse();

        after(0).refused("lab");

        assertThat(after(0).of("lab").orElseThrow().expectsRetry(FIRST.plusSeconds(seconds)))
                .isEqualTo(isRetry);
    }

    private PowerFailureRows after(long seconds) {
        return new PowerFailureRows(jdbc, Clock.fixed(FIRST.plusSeconds(seconds), ZoneOffset.UTC));
    }
}
