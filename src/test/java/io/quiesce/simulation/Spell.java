package io.quiesce.simulation;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** A condition that passes by itself, well within a run's timeout for waits. */
final class Spell {

    /** Longer than a run polls a refusal that it does not expect to pass. */
    private static final Duration LENGTH = Duration.ofMinutes(6);

    private final Clock clock;
    private Instant end = Instant.MIN;

    Spell(Clock clock) {
        this.clock = clock;
    }

    /** It does not last longer for beginning again, or a seed could outlast any timeout. */
    void begin() {
        if (end.plus(LENGTH.multipliedBy(5)).isBefore(clock.instant())) {
            end = clock.instant().plus(LENGTH);
        }
    }

    boolean lasts() {
        return clock.instant().isBefore(end);
    }
}
