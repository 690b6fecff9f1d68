package io.quiesce.web.control;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Says how long runs are kept.
 *
 * @param keepFor how long after its end a run is removed; null for never. The minimum is a week, because a restart also
 *     reads the records of shutdowns aborted in the day before the last shutdown
 */
@ConfigurationProperties("quiesce.runs")
record RunsSettings(@Nullable Duration keepFor) {

    private static final Duration MIN_RETENTION = Duration.ofDays(7);

    RunsSettings {
        if (keepFor != null && keepFor.compareTo(MIN_RETENTION) < 0) {
            throw new IllegalArgumentException(
                    "quiesce.runs.keep-for is %s, expected %s days or more".formatted(keepFor, MIN_RETENTION.toDays()));
        }
    }
}
