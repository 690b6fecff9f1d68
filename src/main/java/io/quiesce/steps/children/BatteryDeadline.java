package io.quiesce.steps.children;

import io.quiesce.run.series.Series;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each cluster of a site begins its {@code go-on} shutdown during a power failure. A cluster waits for the
 * earlier tiers only as long as enough battery time remains for its own and the later tiers. Pure.
 *
 * @param batteryEnds null if the site has no battery time
 * @param durations how long the last shutdown of each cluster took, by its name
 */
record BatteryDeadline(@Nullable Instant batteryEnds, Map<String, Duration> durations) {

    /** Assumed for a cluster that Quiesce has never shut down. */
    private static final Duration UNKNOWN = Duration.ofMinutes(5);

    /** The allowance for the pre-flight checks. Stored durations count from the approval, and so exclude them. */
    private static final Duration CHECKS = Duration.ofSeconds(30);

    /**
     * Returns the waiting turns that begin now: repeated turns, turns whose earlier tiers have finished, and turns for
     * which the battery leaves no more time to wait.
     */
    List<TurnProgress> dueTurns(Series series, Instant now) {
        return series.turns(TurnState.WAITING).stream()
                .filter(turn -> turn.attempt() > 0 || !isHeld(series, turn) || isLate(series, turn, now))
                .toList();
    }

    static boolean isHeld(Series series, TurnProgress turn) {
        return unfinished(series).anyMatch(other -> tier(other) < tier(turn));
    }

    private boolean isLate(Series series, TurnProgress turn, Instant now) {
        Duration needed = unfinished(series)
                .filter(other -> tier(other) >= tier(turn))
                .collect(Collectors.toMap(
                        BatteryDeadline::tier,
                        other -> durations.getOrDefault(other.name(), UNKNOWN).plus(CHECKS),
                        BinaryOperator.maxBy(Comparator.<Duration>naturalOrder())))
                .values()
                .stream()
                .reduce(Duration.ZERO, Duration::plus);
        return batteryEnds != null && !now.plus(needed).isBefore(batteryEnds);
    }

    private static Stream<TurnProgress> unfinished(Series series) {
        return series.turns().stream().filter(turn -> turn.state().isLeft() && turn.state() != TurnState.SKIPPED);
    }

    private static int tier(TurnProgress turn) {
        return Objects.requireNonNull(turn.turn().tier()).number();
    }
}
