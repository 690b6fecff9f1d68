package io.quiesce.run.step;

import io.quiesce.core.command.FanOut;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLocks;
import java.time.Clock;
import org.springframework.stereotype.Component;

/** The collaborators behind every {@link StepContext}. A step reaches them only through it, for its own run. */
@Component
public final class StepServices {

    final ClusterLocks locks;
    final Inventory inventory;
    final ApprovedPlans plans;
    final Transcript transcript;
    final FanOut fanOut;
    final Clock clock;

    public StepServices(
            ClusterLocks locks,
            Inventory inventory,
            ApprovedPlans plans,
            Transcript transcript,
            FanOut fanOut,
            Clock clock) {
        this.locks = locks;
        this.inventory = inventory;
        this.plans = plans;
        this.transcript = transcript;
        this.fanOut = fanOut;
        this.clock = clock;
    }
}
