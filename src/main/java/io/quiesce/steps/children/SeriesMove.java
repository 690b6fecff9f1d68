package io.quiesce.steps.children;

import io.quiesce.run.series.Series;
import io.quiesce.run.series.TurnState;
import java.time.Instant;

/** What a series does next. */
enum SeriesMove {
    /** Waits for the children of the running turns. */
    FOLLOW,
    /** Asks a person what to do about the failed turn. */
    ASK,
    /** Ends, because no turn is waiting. */
    END,
    /** Ends, because the next turn would begin after {@code notAfter}. */
    END_LATE,
    /** Waits for a person to resume it. */
    PAUSE,
    /** Waits out the pause between two turns. */
    REST,
    /** Begins the next turns. */
    BEGIN;

    static SeriesMove of(Series series, Instant now) {
        if (series.first(TurnState.RUNNING).isPresent()) {
            return FOLLOW;
        }
        if (series.first(TurnState.FAILED).isPresent()) {
            return ASK;
        }
        if (series.first(TurnState.WAITING).isEmpty()) {
            return END;
        }
        Instant earliest = series.restsUntil().filter(now::isBefore).orElse(now);
        if (series.pace().isTooLate(earliest)) {
            return END_LATE;
        }
        if (series.pausesNext()) {
            return PAUSE;
        }
        return earliest.isAfter(now) ? REST : BEGIN;
    }
}
