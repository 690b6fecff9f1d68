package io.quiesce.run.series;

import io.quiesce.run.lock.ChildRun;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a turn, with its child runs.
 *
 * @param attempt how often it has been begun
 * @param planRun its plan-only run; null if that has not been started
 * @param child the run of its latest attempt, with the times; null if there is none
 * @param refusal why its latest run, plan-only or real, could not be started; usually empty
 * @param skip null unless it is skipped
 */
public record TurnProgress(
        Turn turn,
        TurnState state,
        int attempt,
        @Nullable ChildRun planRun,
        @Nullable ChildRun child,
        String refusal,
        @Nullable Skip skip) {

    /** Who skipped a turn, and when. The reason is among the decisions of the series' run. */
    public record Skip(String person, Instant at) {}

    public String name() {
        return turn.name();
    }

    /** The key of the child run of the latest attempt. */
    public String childKey() {
        return childKey(name(), attempt);
    }

    /** Returns the name of the turn that a child works on, or has planned. */
    public static String nameOf(ChildRun child) {
        return nameIn(child.turn());
    }

    /** Returns the name of the turn in the key of a child run. */
    public static String nameIn(String key) {
        return key.split("/", 3)[2];
    }

    static String childKey(String name, int attempt) {
        return "run/%d/%s".formatted(attempt, name);
    }
}
