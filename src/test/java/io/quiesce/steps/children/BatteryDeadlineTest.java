package io.quiesce.steps.children;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.series.Pace;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatteryDeadlineTest {

    private static final Instant EMPTY = Instant.parse("2027-01-01T00:20:00Z");
    private static final Map<String, Duration> DURATIONS =
            Map.of("db", Duration.ofMinutes(1), "nfs", Duration.ofMinutes(2));

    private static Series site(TurnState first, int attemptOfDb) {
        List<TurnProgress> turns = List.of(
                turn("web", 1, first, 1),
                turn("db", 2, TurnState.WAITING, attemptOfDb),
                turn("nfs", 2, TurnState.WAITING, 0),
                turn("ceph", 3, TurnState.WAITING, 0));
        return new Series(
                "run",
                "east",
                "shutdown",
                "work",
                new Pace(false, Duration.ZERO, null),
                turns,
                Instant.EPOCH,
                null,
                null,
                false);
    }

    private static TurnProgress turn(String name, int tier, TurnState state, int attempt) {
        return new TurnProgress(Turn.ofCluster(name, tier, "any-shutdown"), state, attempt, null, null, "", null);
    }

    private static String due(BatteryDeadline rule, Series series, long secondsLeft) {
        return rule.dueTurns(series, EMPTY.minusSeconds(secondsLeft)).stream()
                .map(TurnProgress::name)
                .collect(Collectors.joining(" "));
    }

    /** The second tier takes 2 minutes, the third is assumed to take 5, and each needs 30 seconds for its checks. */
    @ParameterizedTest
    @CsvSource({"481, ''", "480, db nfs", "331, db nfs", "330, db nfs ceph"})
    void aTierBeginsWhenItAndThoseBelowCanJustFinish(long secondsLeft, String expected) {
        assertThat(due(new BatteryDeadline(EMPTY, DURATIONS), site(TurnState.RUNNING, 0), secondsLeft))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, ''", "FAILED, ''", "SKIPPED, db nfs", "DONE, db nfs"})
    void withoutABatteryTimeOnlyTheEndOfTheEarlierTierCounts(TurnState first, String expected) {
        assertThat(due(new BatteryDeadline(null, DURATIONS), site(first, 0), 0)).isEqualTo(expected);
    }

    @Test
    void aTurnThatIsPlannedAgainDoesNotWaitASecondTime() {
        assertThat(due(new BatteryDeadline(null, DURATIONS), site(TurnState.RUNNING, 1), 0))
                .isEqualTo("db");
    }
}
