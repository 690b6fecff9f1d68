package io.quiesce.web.overview;

import io.quiesce.run.lock.ClusterLock;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.Tone;
import org.jspecify.annotations.Nullable;

/**
 * The run that holds a cluster's lock.
 *
 * @param holder null if the run's history is gone
 * @param asks whether the run waits for a person
 * @param kept why the lock outlasts its run; null if it does not
 */
record ClusterLockHolder(
        ClusterLock lock,
        @Nullable RunFacts holder,
        boolean asks,
        @Nullable RetainedLockReason kept) {

    Tone tone() {
        if (kept != null) {
            return Tone.bad;
        }
        return asks ? Tone.waits : Tone.work;
    }

    String place() {
        return holder == null ? lock.cluster() : holder.place();
    }

    String stateWithNode() {
        return holder == null || holder.node().isEmpty() ? state() : holder.node() + ": " + state();
    }

    String state() {
        if (kept != null) {
            return kept.label();
        }
        String runbook = holder == null ? lock.runbook() : holder.runbook().name();
        return "“%s” %s".formatted(runbook, asks ? "is waiting for an answer" : "is running");
    }
}
