package io.quiesce.steps.machines;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.SystemUuid;
import java.util.Optional;

/**
 * One observation of a node and its BMC, combined with stored facts about them.
 *
 * @param sshEndpoint the SSH address and port; nodes that share them are one machine
 * @param presence whether the node answered over SSH; unknown if it was not asked
 * @param system the UUID that the node itself reported when it last answered
 * @param bmcAddress the address that identifies the BMC; empty if the node has none
 * @param answer the report of the BMC; empty if it was not asked
 * @param changed whether this BMC's power state was seen to follow the node going off or on
 */
record BmcObservation(
        Target node,
        String sshEndpoint,
        NodePresence presence,
        Optional<SystemUuid> system,
        String bmcAddress,
        Optional<BmcReading> answer,
        boolean changed) {

    Optional<PowerState> power() {
        return answer.map(BmcReading::power);
    }

    Optional<SystemUuid> bmcUuid() {
        return answer.flatMap(BmcReading::uuid);
    }

    boolean hasBmc() {
        return !bmcAddress.isEmpty();
    }

    /** Whether the node answers and its BMC, if any, says "on" or "powering on". Some BMCs lag. */
    boolean isOn() {
        PowerState state = power().orElse(null);
        boolean hasPower = state instanceof PowerState.On
                || (state instanceof PowerState.Changing changing && changing.towards() == PowerState.Towards.ON);
        return presence == NodePresence.UP && (!hasBmc() || hasPower);
    }

    /** Whether the node is down and its BMC says "off". */
    boolean isOff() {
        return presence == NodePresence.DOWN && power().orElse(null) instanceof PowerState.Off;
    }

    /** Whether the node answers although its BMC says "off". */
    boolean isContradictory() {
        return presence == NodePresence.UP && power().orElse(null) instanceof PowerState.Off;
    }
}
