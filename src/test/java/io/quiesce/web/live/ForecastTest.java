package io.quiesce.web.live;

import static io.quiesce.run.series.TurnState.DONE;
import static io.quiesce.run.series.TurnState.RUNNING;
import static io.quiesce.run.series.TurnState.SKIPPED;
import static io.quiesce.run.series.TurnState.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.series.Pace;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ForecastTest {

    private static final Pace AT_ONCE = new Pace(false, Duration.ZERO, null);

    private static Instant minute(int minute) {
        return Instant.parse("2027-01-12T21:00:00Z").plus(Duration.ofMinutes(minute));
    }

    private static TurnProgress turn(TurnState state, @Nullable Instant started, @Nullable Instant ended) {
        ChildRun child = started == null
                ? null
                : new ChildRun("child", "run", "", "c", "", new PlannedChild("", ""), started, ended, "", true);
        return new TurnProgress(new Turn("n", List.of("n"), ""), state, 1, null, child, "", null);
    }

    private static TurnProgress done(int from, int to) {
        return turn(DONE, minute(from), minute(to));
    }

    private static TurnProgress running(int from) {
        return turn(RUNNING, minute(from), null);
    }

    private static TurnProgress waiting() {
        return turn(WAITING, null, null);
    }

    private static Series series(Pace pace, TurnProgress... turns) {
        return new Series("run", "c", "one", "", pace, List.of(turns), minute(0), null, null, false);
    }

    @Test
    void thereIsNoneBeforeATurnIsDone() {
        assertThat(Forecast.of(series(AT_ONCE, running(0), waiting()), minute(5)))
                .isEmpty();
    }

    @Test
    void aTurnThatWaitedForAPersonDoesNotSetThePaceAndASkippedOneTakesNoTime() {
        Series series = series(
                AT_ONCE, done(0, 10), done(10, 70), done(70, 79), turn(SKIPPED, null, null), running(79), waiting());

        assertThat(Forecast.of(series, minute(82))).contains(new Forecast(minute(99), 0, 540_000, 3_600_000));
    }

    @Test
    void anOverdueTurnEndsNoEarlierThanNow() {
        assertThat(Forecast.of(series(AT_ONCE, done(0, 10), running(10), waiting()), minute(45))
                        .map(Forecast::end))
                .contains(minute(55));
    }

    @Test
    void countsTheWaitsBetweenTurnsAndStartsNoneTooLate() {
        Series series = series(
                new Pace(false, Duration.ofMinutes(5), minute(40)), done(0, 10), waiting(), waiting(), waiting());

        assertThat(Forecast.of(series, minute(12))).contains(new Forecast(minute(40), 1, 600_000, 600_000));
    }
}
