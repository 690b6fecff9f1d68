package io.quiesce.plan;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The answer of the last scheduled plan-only run of a runbook: could it be approved today?
 *
 * @param reason the gravest finding, or why no plan could be made; empty if the answer is {@code READY}
 * @param lastReadyAt null if the runbook has never been ready
 */
public record Readiness(
        String cluster,
        String runbook,
        Answer answer,
        String reason,
        String runId,
        Instant checkedAt,
        @Nullable Instant lastReadyAt) {

    /** What the plan says. */
    public enum Answer {
        READY,
        WARNINGS,
        BLOCKED,
        UNKNOWN
    }
}
