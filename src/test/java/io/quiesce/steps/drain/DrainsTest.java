package io.quiesce.steps.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainsTest {

    private static final Instant BEGUN = Instant.parse("2026-03-01T03:00:00Z");

    private static Sample sample(int second, long left, long total, String rest) {
        return new Sample(BEGUN.plusSeconds(second), left, total, "holders", rest, "");
    }

    private static DrainProgress progress(Sample... samples) {
        return new DrainProgress(List.of(samples), BEGUN, Duration.ofMinutes(10));
    }

    private static DrainView byAmount(Sample... samples) {
        DrainProgress progress = progress(samples);
        return DrainView.of("flush", "", progress, Drains.byAmount(progress), List.of(), progress.stuckAfter());
    }

    private static DrainRow done(double percent) {
        return new DrainRow("dg/vol", "task list", "SYNC", percent + " % done", percent);
    }

    private static DrainView byPercent(DrainRow first, DrainRow second) {
        DrainProgress progress = progress(sample(0, 1, 4, first.left()), sample(40, 1, 4, second.left()));
        List<SampledRows> looks = List.of(
                new SampledRows(BEGUN, List.of(first)), new SampledRows(BEGUN.plusSeconds(40), List.of(second)));
        return DrainView.of(
                "flush", "", progress, Drains.byPercent(progress, looks), List.of(second), progress.stuckAfter());
    }

    @Test
    void thereIsNoForecastWithoutProgress() {
        assertThat(byAmount(sample(0, 2, 2, "[]")).forecast()).isEmpty();
        assertThat(byAmount(sample(0, 2, 2, "[]"), sample(40, 2, 2, "[]")).forecast())
                .isEmpty();
        assertThat(byAmount(sample(0, 2, 2, "[]"), sample(700, 2, 2, "[]")).forecast())
                .isEmpty();
    }

    @Test
    void forecastsFromTheAmountThatIsGone() {
        assertThat(byAmount(sample(0, 4, 4, "[]"), sample(40, 2, 4, "[]")).forecast())
                .isEqualTo("about 40 s more at this rate");
    }

    @Test
    void tellsAStallFromALongWaitAndNamesTheStallLimit() {
        DrainView stalled = byAmount(sample(0, 2, 2, "[]"), sample(700, 2, 2, "[]"));
        DrainView moving = byAmount(sample(0, 2, 2, "[]"), sample(700, 1, 2, "[]"));

        assertThat(stalled.status()).isEqualTo("No progress for 11 min.");
        assertThat(moving.status()).isEqualTo("Still waiting after 11 min.");
        assertThat(moving.stallLimit()).isEqualTo("10 min");
    }

    @Test
    void oneOfOneIsSingular() {
        DrainView shown = byAmount(sample(0, 1, 1, "[]"), sample(40, 1, 1, "[]"));

        assertThat(shown.unit()).isEqualTo("holder");
        assertThat(byAmount(sample(0, 1, 2, "[]")).unit()).isEqualTo("holders");
    }

    @Test
    void saysWhatIsKnownAtTheLatestSample() {
        DrainProgress progress = progress(sample(0, 2, 2, "[]"), sample(40, 1, 2, "[]"), sample(98, 1, 2, "[]"));
        DrainRow disk =
                DrainRow.ofDisk("vpool1/5e1c", "ovs-e1", "on its way", "root.raw of web01", OptionalLong.of(700 << 20));

        assertThat(disk.left()).isEqualTo("700 MiB");
        assertThat(DrainView.of("flush", "", progress, Drains.byAmount(progress), List.of(disk), progress.stuckAfter())
                        .trend())
                .isEqualTo("1 of 2 holders left, root.raw of web01, up to 700 MiB; the last one finished 58 s ago");
    }

    @Test
    void aDrainInWhichNothingFinishesIsNotSaidToStandStill() {
        assertThat(byAmount(sample(0, 1, 1, "[]"), sample(700, 1, 1, "[]")).trend())
                .isEqualTo("1 holder left; none has finished in 11 min");
    }

    @Test
    void forecastsFromThePercentageOfTheRemainingVolume() {
        DrainView shown = byPercent(done(2.6), done(12.6));

        assertThat(shown.forecast()).isEqualTo("about 5 min more at this rate");
        assertThat(shown.verdict()).isEqualTo("moving");
    }

    @Test
    void withoutAPercentageThereIsNoForecastThoughItMoves() {
        DrainView shown = byPercent(
                new DrainRow("dg/vol", "recovery I/O", "SYNC", "10 blocks so far"),
                new DrainRow("dg/vol", "recovery I/O", "SYNC", "20 blocks so far"));

        assertThat(shown.forecast()).isEmpty();
        assertThat(shown.verdict()).isEqualTo("moving");
    }

    @Test
    void aPercentageThatStandsStillIsNoForecast() {
        DrainView shown = byPercent(done(12.6), done(12.6));

        assertThat(shown.forecast()).isEmpty();
        assertThat(shown.verdict()).isEqualTo("slow");
    }

    @Test
    void aRowIsReadAsItWasWrittenWithItsPercentageOrWithout() {
        DrainRow silent = new DrainRow("dg/vol", "volume state", "NEEDSYNC", "not started, or no progress reported");

        assertThat(Json.write(silent)).doesNotContain("percent", "disk", "usedBy", "bytes");
        assertThat(Json.read("a row", Json.write(silent), DrainRow.class)).isEqualTo(silent);
        assertThat(Json.read("a row", Json.write(done(58.5)), DrainRow.class)).isEqualTo(done(58.5));
    }

    /** The author of a runbook chooses the unit freely. */
    @ParameterizedTest
    @CsvSource({"processes, process", "queries, query", "databases, database", "caches, cache", "GiB, GiB"})
    void findsTheSingularOfACustomUnit(String unit, String singular) {
        assertThat(byAmount(new Sample(BEGUN, 1, 1, unit, "[]", "")).unit()).isEqualTo(singular);
    }
}
