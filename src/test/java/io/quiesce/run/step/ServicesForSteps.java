package io.quiesce.run.step;

import io.quiesce.core.command.FanOut;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLocks;
import java.time.Clock;

/** The services of a {@link StepContext} without an engine. Nodes are asked one after the other. */
public final class ServicesForSteps {

    /** For code that needs no database. */
    public static final StepServices BARE = of(null, Clock.systemUTC());

    private ServicesForSteps() {}

    public static StepServices of(Transcript transcript, Clock clock) {
        return of(null, null, transcript, clock);
    }

    public static StepServices of(ClusterLocks locks, Inventory inventory, Transcript transcript, Clock clock) {
        return new StepServices(locks, inventory, null, transcript, new FanOut(Runnable::run, 1), clock);
    }
}
