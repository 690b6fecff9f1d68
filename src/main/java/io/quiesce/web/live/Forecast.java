package io.quiesce.web.live;

import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.TurnState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The estimated end of a series, based on the durations of its finished turns. Pure.
 *
 * @param unreached how many turns will not begin, because the series' deadline will have passed
 */
public record Forecast(Instant end, int unreached, long fastestMillis, long slowestMillis) {

    /** Returns empty before a turn is done. Takes the median, since a turn may have waited long for a person. */
    static Optional<Forecast> of(Series series, Instant now) {
        List<Duration> took = runs(series, TurnState.DONE)
                .flatMap(run -> Stream.ofNullable(run.endedAt()).map(end -> Duration.between(run.startedAt(), end)))
                .sorted()
                .toList();
        if (took.isEmpty()) {
            return Optional.empty();
        }
        Duration usual = took.get((took.size() - 1) / 2);
        Duration rest = series.pace().pauseBetween();
        Optional<Instant> current = runs(series, TurnState.RUNNING)
                .findFirst()
                .map(run -> later(now, run.startedAt().plus(usual)));
        Instant end = current.orElse(now);
        Instant start = current.map(over -> over.plus(rest))
                .orElseGet(() -> later(now, series.restsUntil().orElse(now)));
        int left = series.turns(TurnState.WAITING).size();
        for (; left > 0 && !series.pace().isTooLate(start); left--) {
            end = start.plus(usual);
            start = end.plus(rest);
        }
        return Optional.of(
                new Forecast(end, left, took.get(0).toMillis(), took.getLast().toMillis()));
    }

    private static Stream<ChildRun> runs(Series series, TurnState state) {
        return series.turns(state).stream().flatMap(turn -> Stream.ofNullable(turn.child()));
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
