package io.quiesce.run.execution;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.TimeFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A time of which the database knows nothing, because no engine worked or because a backup was restored.
 *
 * @param since the last sign of work that the database has
 * @param until when Quiesce noticed the gap
 */
public record Downtime(Instant since, Instant until, boolean isRestore) {

    public String sentence() {
        String length = Durations.text(Duration.between(since, until).truncatedTo(ChronoUnit.MINUTES));
        return isRestore
                ? "The database was restored to its state of %s, and what happened until %s is missing from it."
                        .formatted(TimeFormat.text(since), TimeFormat.text(until))
                : "Quiesce was away for %s, from %s to %s, or a backup of that age was restored."
                        .formatted(length, TimeFormat.text(since), TimeFormat.text(until));
    }
}
