package io.quiesce.web.history;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** A stretch of time. Pure. */
public record Period(Instant began, Instant ended) {

    /** Returns how much of this period lies in none of the others, which may overlap. */
    public Duration lengthWithout(List<Period> others) {
        Duration length = Duration.ZERO;
        Instant reached = began;
        for (Period other :
                others.stream().sorted(Comparator.comparing(Period::began)).toList()) {
            length = length.plus(between(reached, Collections.min(List.of(other.began, ended))));
            reached = Collections.max(List.of(reached, other.ended));
        }
        return length.plus(between(reached, ended));
    }

    private static Duration between(Instant from, Instant to) {
        return to.isAfter(from) ? Duration.between(from, to) : Duration.ZERO;
    }
}
