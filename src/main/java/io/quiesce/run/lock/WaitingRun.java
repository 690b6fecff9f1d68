package io.quiesce.run.lock;

import java.time.Instant;

/**
 * A run that was started with {@code notBefore}, and has not yet passed the checks at its time. It sends no change.
 *
 * @param lock the cluster and the start values; this does not mean that the run holds the lock
 * @param missedAt when the run ends unless it has begun
 * @param obstacle why it could not take the lock at its last try; empty before the first
 */
public record WaitingRun(ClusterLock lock, Instant notBefore, Instant missedAt, boolean hasLock, String obstacle) {

    /** The start variable. */
    public static final String NOT_BEFORE = "notBefore";

    /** The bean name of the step that ends such a run when it is too late. */
    public static final String WATCH = "endMissedRun";

    public boolean isMissed(Instant now) {
        return !now.isBefore(missedAt);
    }
}
