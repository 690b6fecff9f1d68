package io.quiesce.run.lock;

/**
 * A callback for a run that takes the cluster lock. It runs in that transaction, or at the end of a {@link WaitingRun}
 * that never got the lock.
 */
@FunctionalInterface
public interface ClusterLockListener {
    void taken(ClusterLock lock);
}
