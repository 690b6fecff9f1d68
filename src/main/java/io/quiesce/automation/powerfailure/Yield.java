package io.quiesce.automation.powerfailure;

import java.time.Duration;

/** What a power failure does now to a run that holds the lock, or to one child of a series. Pure. */
enum Yield {
    /** Lets it work. */
    WAIT,
    /** Answers its question with <i>skip</i>, so that it puts its node back without a patch or reboot. */
    SKIP,
    /** Aborts it. */
    END;

    /** How long a run may take to put its node back, or to finish a change. */
    static final Duration GRACE = Duration.ofMinutes(5);

    /**
     * @param isOnNode whether the run is about single nodes, and not about the whole cluster
     * @param hasChanged whether it has sent a change
     * @param isChanging whether one of its changes has not been seen to end
     * @param asks whether it waits for a person
     * @param isRefused whether that is because its next disruption was refused for the power failure
     * @param reboots whether its diagram puts the node back if that disruption is skipped
     */
    record Worker(
            boolean isOnNode,
            boolean hasChanged,
            boolean isChanging,
            boolean asks,
            boolean isRefused,
            boolean reboots) {}

    /** @param isUrgent whether the power is still out */
    static Yield of(Worker worker, Duration waited, boolean isUrgent) {
        if (!worker.hasChanged() || (isUrgent && waited.compareTo(GRACE) >= 0)) {
            return END;
        }
        if (worker.isRefused()) {
            // a yielding run stays refused when the power is back, so a retry cannot help
            return worker.reboots() ? SKIP : END;
        }
        if (worker.isOnNode()) {
            // nobody may be there to answer
            return worker.asks() && isUrgent ? END : WAIT;
        }
        return worker.isChanging() ? WAIT : END;
    }
}
