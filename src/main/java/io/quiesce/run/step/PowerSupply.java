package io.quiesce.run.step;

import io.quiesce.run.lock.Battery;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** What a reported power failure means for one run. {@link Battery} explains each answer. Nothing is cached. */
public final class PowerSupply {

    private final Battery battery;
    private final Run run;

    PowerSupply(Battery battery, Run run) {
        this.battery = battery;
        this.run = run;
    }

    public Optional<Instant> onBatterySince() {
        return battery.onBatterySince(run.clusterName());
    }

    public boolean isBatteryShutdown() {
        return battery.isBatteryShutdown(run.id());
    }

    public boolean hasGoOnPolicy() {
        return battery.hasGoOnPolicy(run.id());
    }

    public boolean leavesOutAbsent() {
        return battery.leavesOutAbsent(run.id());
    }

    public boolean mustYield() {
        return battery.mustYield(run.id());
    }

    public boolean wasBatteryShutdown() {
        return battery.wasBatteryShutdown(run.id());
    }

    public boolean isShutdownPreview() {
        return battery.isShutdownPreview(run.id());
    }

    public Optional<Instant> findEndOfFailure() {
        return battery.findEndOfFailure(run.id(), run.clusterName());
    }

    public Optional<Set<String>> findToleratedInAdvance() {
        return battery.findToleratedInAdvance(run.id(), run.clusterName());
    }
}
