package io.quiesce.automation.powerfailure;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest power failure of a cluster. Pure.
 *
 * @param cluster the cluster or site; empty if the report named none
 * @param failedAt when it was first reported
 * @param reportedAt when it was last reported
 *
 * @param backAt when the power came back; null until that is reported
 * @param keepsLoad whether that report said that the UPS will not cut its load
 * @param isInDoubt whether the power may be back although nobody has reported that
 * @param isSettled whether nothing is left to do until the next report
 * @param version grows with each report and each move
 */
record PowerFailure(
        String cluster,
        String reportedBy,
        Instant failedAt,
        Instant reportedAt,

        @Nullable Instant backAt,
        boolean keepsLoad,
        boolean isInDoubt,
        boolean isSettled,
        long version) {

    /** A failure counts as over this long after its last report, because no backup battery lasts longer. */
    static final Duration MAX_SILENCE = Duration.ofHours(6);

    /** A UPS that has begun its own shutdown cuts its load within this time, although the power is back. */
    private static final Duration MAX_CUT_DELAY = Duration.ofMinutes(15);

    /** Whether the failure has neither been reported over nor expired. It may still be in doubt. */
    boolean isOngoing(Instant now) {
        return backAt == null && now.isBefore(reportedAt.plus(MAX_SILENCE));
    }

    /** Whether the power is back, but the hosts may lose it all the same. */
    boolean mayStillCutLoad(Instant now) {
        return backAt != null && !keepsLoad && !isInDoubt && now.isBefore(backAt.plus(MAX_CUT_DELAY));
    }

    /** Returns when a failure that is not ongoing has ended. */
    Instant endedAt() {
        return Objects.requireNonNullElse(backAt, reportedAt.plus(MAX_SILENCE));
    }
}
