package io.quiesce.run.lock;

import java.time.Instant;
import java.time.LocalDate;

/**
 * Prevents new runs on a cluster until somebody lifts it.
 *
 * @param until the intended last day. The hold does not expire by itself
 * @param person who placed it
 */
public record Hold(String cluster, LocalDate until, String reason, String person, Instant placedAt) {

    public boolean isOverdue(LocalDate today) {
        return today.isAfter(until);
    }

    /** Returns the sentence that explains why a run does not start. */
    public String refusal() {
        return "%s is on hold, so no run starts there until somebody lifts the hold. %s placed it until %s: %s"
                .formatted(cluster, person, until, reason);
    }
}
