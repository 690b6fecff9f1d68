package io.quiesce.run.series;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a series: a run that starts one child run for each {@link Turn}, such as a rolling reboot. This
 * state outlives the run, and does not say whether the run is still active.
 *
 * @param runbook the id of the children's runbook; for a site, the suffix of their ids
 * @param planning the work item that listed the turns
 * @param turns in their order
 * @param begunAt when the approved series took up its work; null before that
 * @param pauseRequestedBy who wants it to pause before the next turn; null if nobody does
 * @param paused null unless it waits for a person to resume it
 * @param hasPausedAfterFirst whether it has paused since a turn was done
 */
public record Series(
        String runId,
        String cluster,
        String runbook,
        String planning,
        Pace pace,
        List<TurnProgress> turns,
        @Nullable Instant begunAt,
        @Nullable String pauseRequestedBy,
        @Nullable Pause paused,
        boolean hasPausedAfterFirst) {

    /** @param workId the work item that paused the series */
    public record Pause(Instant since, String workId) {}

    public Series {
        turns = List.copyOf(turns);
    }

    public List<TurnProgress> turns(TurnState state) {
        return turns.stream().filter(turn -> turn.state() == state).toList();
    }

    /** Returns a copy without these turns. */
    public Series without(Predicate<TurnProgress> test) {
        List<TurnProgress> others = turns.stream().filter(test.negate()).toList();
        return new Series(
                runId,
                cluster,
                runbook,
                planning,
                pace,
                others,
                begunAt,
                pauseRequestedBy,
                paused,
                hasPausedAfterFirst);
    }

    /** Returns the first turn in this state. Only the turns of one tier run at the same time. */
    public Optional<TurnProgress> first(TurnState state) {
        return turns.stream().filter(turn -> turn.state() == state).findFirst();
    }

    /** Returns the turns that begin next: the first that waits, and the others of its tier. */
    public List<TurnProgress> next() {
        List<TurnProgress> waiting = turns(TurnState.WAITING);
        return waiting.stream()
                .filter(turn -> turn.turn().runsWith(waiting.get(0).turn()))
                .toList();
    }

    /** Whether the turns are the clusters of a site. */
    public boolean coversSite() {
        return turns.stream().anyMatch(turn -> turn.turn().tier() != null);
    }

    /** Returns the nodes that still need a turn, including failed and skipped ones. */
    public List<String> nodesLeft() {
        return turns.stream()
                .filter(turn -> turn.state().isLeft())
                .flatMap(turn -> turn.turn().nodes().stream())
                .toList();
    }

    /** Returns when the pause after the latest completed turn ends; empty if no turn is done. */
    public Optional<Instant> restsUntil() {
        return turns(TurnState.DONE).stream()
                .flatMap(turn -> Stream.ofNullable(turn.child()))
                .flatMap(child -> Stream.ofNullable(child.endedAt()))
                .max(Comparator.naturalOrder())
                .map(end -> end.plus(pace.pauseBetween()));
    }

    /** Whether the series will pause before it begins another turn. */
    public boolean pausesNext() {
        return pauseRequestedBy != null
                || (pace.pauseAfterFirst()
                        && !hasPausedAfterFirst
                        && first(TurnState.DONE).isPresent());
    }

    /** The key of a turn's plan-only run. A plan that is made again has new runs. */
    public String planKey(Turn turn) {
        return planKey(planning, turn.name());
    }

    static String planKey(String planning, String name) {
        return "plan/%s/%s".formatted(planning, name);
    }

    /** Extracts the id of the planning work item from a {@link #planKey}. */
    public static String planningOf(String planKey) {
        return planKey.split("/", -1)[1];
    }
}
