package io.quiesce.run.series;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When a series may begin its next turn.
 *
 * @param pauseAfterFirst whether a person must resume the series once its first turn is done
 * @param pauseBetween the least time between two turns
 * @param notAfter the time after which no turn begins; null if there is none
 */
public record Pace(
        boolean pauseAfterFirst,
        Duration pauseBetween,
        @Nullable Instant notAfter) {

    public Pace {
        if (pauseBetween.isNegative()) {
            throw new IllegalArgumentException("the pause is %s, expected zero or more".formatted(pauseBetween));
        }
    }

    public boolean isTooLate(Instant now) {
        return notAfter != null && now.isAfter(notAfter);
    }
}
