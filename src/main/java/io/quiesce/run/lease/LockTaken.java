package io.quiesce.run.lease;

/** A callback for a run that takes the cluster lock. It runs in the transaction that starts the run. */
@FunctionalInterface
public interface LockTaken {
    void taken(Lease lease);
}
