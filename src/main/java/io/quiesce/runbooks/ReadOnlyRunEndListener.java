package io.quiesce.runbooks;

import io.quiesce.run.lock.ReadOnlyRun;

/** A callback for the end of a read-only run, however it ends. It runs once, in the transaction that ends the run. */
@FunctionalInterface
public interface ReadOnlyRunEndListener {

    void onRunEnded(ReadOnlyRun run);
}
