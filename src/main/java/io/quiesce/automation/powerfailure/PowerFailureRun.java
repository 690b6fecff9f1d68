package io.quiesce.automation.powerfailure;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A shutdown run for which a power failure was reported.
 *
 * @param reportedAt when the failure was last reported while the run was in progress
 * @param backAt when the power came back; null until that is reported
 */
record PowerFailureRun(String id, Instant reportedAt, @Nullable Instant backAt) {

    /** Whether the run was in progress during the failure that this report is about. */
    boolean belongsTo(PowerReport report) {
        return backAt == null && !reportedAt.isBefore(report.failedAt());
    }
}
