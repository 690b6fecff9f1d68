package io.quiesce.record.results;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A stored result without its rows.
 *
 * @param step the activity id of the step that last changed it
 * @param instanceId the process instance of that step; null if it is unknown
 * @param at when it last changed
 * @param closed false while the step may still change it
 */
public record ResultSummary(
        long no,
        String step,
        @Nullable String instanceId,
        Instant at,
        String kind,
        String title,
        String summary,
        int rowCount,
        int okCount,
        boolean closed) {}
