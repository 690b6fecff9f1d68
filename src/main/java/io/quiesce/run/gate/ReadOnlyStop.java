package io.quiesce.run.gate;

import io.quiesce.run.lock.ReadOnlyRun;

/** Ends a read-only run that has tried to change a host. */
@FunctionalInterface
public interface ReadOnlyStop {

    void stop(ReadOnlyRun run, String why);
}
