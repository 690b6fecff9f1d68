package io.quiesce.steps.children;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.series.Pace;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesMoveTest {

    private static final Instant NOW = Instant.parse("2027-01-12T22:00:00Z");

    /** Each child ended five minutes ago. */
    private static TurnProgress turn(String state) {
        ChildRun child =
                new ChildRun("c", "p", "t", "quarry", "d", null, Instant.EPOCH, NOW.minusSeconds(300), "", true);
        return new TurnProgress(new Turn("a", List.of("a"), ""), TurnState.valueOf(state), 1, null, child, "", null);
    }

    @ParameterizedTest
    @CsvSource({
        // states, pause: requested | first | had, minutes between, minutes until the latest start, move
        "WAITING WAITING,       ,          0,  60, BEGIN",
        "WAITING RUNNING,       requested, 0,  -1, FOLLOW",
        "FAILED WAITING,        requested, 0,  -1, ASK",
        "DONE SKIPPED NOT_NEEDED, requested, 9, -1, END",
        "DONE WAITING,          requested, 0,  60, PAUSE",
        "DONE WAITING,          first,     0,  60, PAUSE",
        "DONE WAITING,          had,       0,  60, BEGIN",
        "SKIPPED WAITING,       first,     9,  60, BEGIN",
        "DONE WAITING,          ,          6,  60, REST",
        "DONE WAITING,          ,          5,  60, BEGIN",
        "DONE WAITING,          requested, 0,  -1, END_LATE",
        "DONE WAITING,          ,          30, 10, END_LATE"
    })
    void followsFromTheStoredSeries(String states, String pause, int between, int left, SeriesMove expected) {
        Pace pace = new Pace(
                "first".equals(pause) || "had".equals(pause), Duration.ofMinutes(between), NOW.plusSeconds(60L * left));
        Series series = new Series(
                "p",
                "quarry",
                "one",
                "w",
                pace,
                Stream.of(states.split(" ")).map(SeriesMoveTest::turn).toList(),
                Instant.EPOCH,
                "requested".equals(pause) ? "olga" : null,
                null,
                "had".equals(pause));

        assertThat(SeriesMove.of(series, NOW)).isEqualTo(expected);
    }
}
