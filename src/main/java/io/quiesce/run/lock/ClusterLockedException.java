package io.quiesce.run.lock;

import io.quiesce.core.facts.TimeFormat;

/** Another run has locked the cluster. The message is for the person who tried to start a run. */
public final class ClusterLockedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ClusterLockedException(ClusterLock holder, String runbookName) {
        this(holder, runbookName, "Wait for it to finish, or abort it first.");
    }

    private ClusterLockedException(ClusterLock held, String name, String advice) {
        super("Cluster %s is locked by the run '%s' (%s), which %s started on %s. %s"
                .formatted(held.cluster(), name, held.runId(), held.person(), TimeFormat.text(held.takenAt()), advice));
    }

    /** For a holder that has ended, but whose commands may still take effect. */
    static ClusterLockedException effectUnknown(ClusterLock holder, String runbookName) {
        return new ClusterLockedException(
                holder,
                runbookName,
                "That run has ended, but one of its commands may still be running, so its effect is unknown. An"
                        + " administrator must check the cluster and release the lock on the run's page.");
    }

    static ClusterLockedException notLent(String cluster, String parentId) {
        return new ClusterLockedException(
                cluster, "is not locked by the series %s, or that series was stopped.".formatted(parentId));
    }

    ClusterLockedException(String cluster) {
        this(cluster, "was just locked by another run. Check that run, and try again.");
    }

    private ClusterLockedException(String cluster, String what) {
        super("Cluster %s %s".formatted(cluster, what));
    }
}
