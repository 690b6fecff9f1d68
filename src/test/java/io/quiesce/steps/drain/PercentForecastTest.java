package io.quiesce.steps.drain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PercentForecastTest {

    private static final Instant BEGUN = Instant.parse("2026-03-01T03:00:00Z");

    private static SampledRows at(int second, DrainRow... rows) {
        return new SampledRows(BEGUN.plusSeconds(second), List.of(rows));
    }

    private static DrainRow row(String volume, double percent) {
        return new DrainRow(volume, "task list", "SYNC", percent + " % done", percent);
    }

    private static DrainRow silent(String volume) {
        return new DrainRow(volume, "volume state", "NEEDSYNC", "not started, or no progress reported");
    }

    private static Optional<Duration> forecast(SampledRows... looks) {
        return PercentForecast.estimate(List.of(looks));
    }

    @Test
    void takesAsLongForTheRestAsForWhatIsDone() {
        assertThat(forecast(at(0, row("a", 0)), at(60, row("a", 50)))).contains(Duration.ofSeconds(60));
        assertThat(forecast(at(0, row("a", 2.6)), at(60, row("a", 12.6)))).contains(Duration.ofSeconds(525));
    }

    @Test
    void theVolumeThatNeedsLongestDecides() {
        assertThat(forecast(at(0, row("a", 0), row("b", 0)), at(60, row("a", 90), row("b", 10))))
                .contains(Duration.ofSeconds(540));
    }

    @Test
    void aVolumeThatIsDoneSaysNothingOfTheOthers() {
        assertThat(forecast(
                        at(0, row("a", 38.1), row("b", 3.8)),
                        at(10, row("a", 90), row("b", 8.8)),
                        at(20, row("b", 13.8))))
                .contains(Duration.ofSeconds(173));
    }

    @Test
    void noForecastFromOneSample() {
        assertThat(forecast(at(0, row("a", 12.6)))).isEmpty();
    }

    @Test
    void noForecastIfAVolumeWasSampledOnlyOnce() {
        assertThat(forecast(at(0, row("a", 10)), at(10, row("a", 20), row("b", 1))))
                .isEmpty();
    }

    @Test
    void aVolumeThatCameLaterIsJudgedFromThenOn() {
        assertThat(forecast(at(0, row("a", 0)), at(10, row("a", 30), row("b", 0)), at(20, row("a", 60), row("b", 10))))
                .contains(Duration.ofSeconds(90));
    }

    @Test
    void noForecastWhileAVolumeStandsStill() {
        assertThat(forecast(at(0, row("a", 10), row("b", 4)), at(60, row("a", 20), row("b", 4))))
                .isEmpty();
    }

    @Test
    void noForecastIfAVolumeReportsNoPercentage() {
        assertThat(forecast(at(0, row("a", 10), silent("b")), at(60, row("a", 20), silent("b"))))
                .isEmpty();
        assertThat(forecast(at(0, silent("b")), at(60, silent("b")))).isEmpty();
    }

    @Test
    void forecastsFromTheFirstSampleWithAPercentage() {
        assertThat(forecast(at(0, silent("a")), at(60, row("a", 10)), at(70, row("a", 20))))
                .contains(Duration.ofSeconds(80));
    }

    @Test
    void restartsTheForecastWhenThePercentageDrops() {
        assertThat(forecast(at(0, row("a", 80)), at(10, row("a", 90)), at(20, row("a", 5)), at(30, row("a", 10))))
                .contains(Duration.ofSeconds(180));
        assertThat(forecast(at(0, row("a", 80)), at(10, row("a", 5)))).isEmpty();
    }

    @Test
    void forecastsZeroWhenNoVolumeIsLeft() {
        assertThat(forecast(at(0, row("a", 80)), at(10))).contains(Duration.ZERO);
    }
}
