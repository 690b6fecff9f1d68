package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.remote.power.PowerState;
import io.quiesce.steps.support.Sighting;
import java.util.Optional;

/** Whether the power of a silent node may be cut, judged from the probe of the node and from its BMC. Pure. */
sealed interface PowerCutVerdict {

    record MayBeCut() implements PowerCutVerdict {}

    /** The node's power is already off. */
    record AlreadyPowerless() implements PowerCutVerdict {}

    /** The power must not be cut now, but the obstacle may clear by itself. */
    record NotNow(String why) implements PowerCutVerdict {}

    /** Only a person can cut the power. */
    record OnlyByHand(String why) implements PowerCutVerdict {}

    /** @param power what the node's BMC reports; empty if the node has no BMC that can cut its power */
    static PowerCutVerdict of(Sighting seen, Optional<PowerState> power) {
        if (power.isEmpty()) {
            return new OnlyByHand("it has no BMC that can cut its power, so do that manually");
        }
        if (power.get() instanceof PowerState.PowerUnknown unknown) {
            return new NotNow("its BMC could not be queried: " + unknown.why());
        }
        if (power.get() instanceof PowerState.Off) {
            return new AlreadyPowerless();
        }
        return seen.isNoWay() || seen.isThrottled()
                ? new NotNow("there is no route to it now, so it may have come up, and its power was not cut")
                : new MayBeCut();
    }
}
