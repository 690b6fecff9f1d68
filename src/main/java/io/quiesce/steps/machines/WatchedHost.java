package io.quiesce.steps.machines;

import io.quiesce.core.command.Target;
import io.quiesce.remote.power.PowerState;
import io.quiesce.steps.support.Sighting;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The observed state of a host during a power failure. Pure.
 *
 * @param goesOff whether the shutdown of its cluster powers it off. A client, for example, stays on
 * @param bootedAt empty if it is silent, or its uptime cannot be read
 * @param isBootExplained whether Quiesce has caused that boot, or a peer was seen to stay up through it
 * @param isPatching whether a patch that Quiesce started may still be running
 * @param silence the time from the first probe that it has missed to the latest
 */
public record WatchedHost(
        Target target,
        boolean goesOff,
        Sighting sighting,
        Optional<Instant> bootedAt,
        boolean isBootExplained,
        boolean isPatching,
        Duration silence) {

    public boolean answers() {
        return sighting.answers();
    }

    public boolean isDown() {
        return sighting.isDown();
    }

    public boolean isProvedOff() {
        return sighting.isProvedOff();
    }

    public boolean hasBmcAnswered() {
        return sighting.power()
                .filter(state -> !(state instanceof PowerState.PowerUnknown))
                .isPresent();
    }

    public boolean isUpSince(Instant time) {
        return bootedAt.filter(boot -> !boot.isAfter(time)).isPresent();
    }

    public boolean hasUnexplainedBoot(Instant since) {
        return !isBootExplained && bootedAt.filter(since::isBefore).isPresent();
    }
}
