package io.quiesce.web.evidence;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A period in which an activity was active.
 *
 * @param instance the id of the process instance
 * @param ended null while any of the executions is unfinished
 * @param times the number of executions in the span; only an activity that ran many times is merged
 * @param millis the total duration of the finished executions
 * @param cancelled whether all executions were interrupted
 */
public record TimelineSpan(
        String instance,
        String activity,
        String name,
        SpanKind kind,
        Instant started,
        @Nullable Instant ended,
        long times,
        long millis,
        boolean cancelled) {}
