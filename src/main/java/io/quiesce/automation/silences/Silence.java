package io.quiesce.automation.silences;

import java.time.Duration;
import java.time.Instant;

/**
 * The Alertmanager silence of one node. Pure.
 *
 * @param runId the run that has the node out of service, or has shut it down
 * @param id Alertmanager's id; empty until it has accepted the silence
 * @param isLong whether it lasts until the restart
 */
record Silence(String cluster, String node, String runId, String id, Instant endsAt, boolean isLong, int revision) {

    /** What the run is doing. */
    enum Run {
        WORKS,
        /** The run waits for a person, at a question or a stuck step. */
        WAITS,
        IS_OVER
    }

    enum Next {
        LEAVE,
        RENEW,
        LAST_UNTIL_RESTART,
        END
    }

    /**
     * @param isShutDown whether a run has shut the node down, and it has not been seen up since
     * @param lasts the lifetime of a short silence
     */
    Next next(Run run, boolean isShutDown, Instant now, Duration lasts) {
        if (isShutDown && isLong) {
            return now.isAfter(endsAt) ? Next.END : Next.LEAVE;
        }
        if (isShutDown) {
            return Next.LAST_UNTIL_RESTART;
        }
        boolean isDue = Duration.between(now, endsAt).compareTo(lasts.dividedBy(2)) < 0;
        return switch (run) {
            case WORKS -> isLong || isDue ? Next.RENEW : Next.LEAVE;
            case WAITS -> isLong ? Next.RENEW : Next.LEAVE;
            case IS_OVER -> Next.END;
        };
    }
}
