package io.quiesce.steps.support;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.NodePresence;
import io.quiesce.remote.power.PowerState;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of a node according to the network and, if readable, its BMC. The node is down only if neither source
 * disagrees. A BMC that does not answer leaves the state unknown. Pure.
 *
 * @param probe the result of a trivial command
 * @param power the state that the BMC reported; empty if there is none to read, or if the node answered
 */
public record Sighting(CommandResult probe, Optional<PowerState> power) {

    /** How long a shutdown on battery waits for a throttled node. A single penalty of sshd lasts up to 90 seconds. */
    public static final Duration THROTTLE_TIMEOUT = Duration.ofMinutes(2);

    public NodePresence presence() {
        if (!mayBeOff(probe) || power.isEmpty()) {
            return NodePresence.of(probe);
        }
        if (power.get() instanceof PowerState.Off) {
            return NodePresence.DOWN;
        }
        return power.get() instanceof PowerState.PowerUnknown ? NodePresence.UNKNOWN : NodePresence.UP;
    }

    /** Whether to ask the BMC: the node was silent, or the connection never got as far as the node. */
    public static boolean mayBeOff(CommandResult probe) {
        return NodePresence.of(probe) == NodePresence.DOWN
                || isNotStarted(probe, Reason.NO_WAY)
                || isNotStarted(probe, Reason.SILENT);
    }

    private static boolean isNotStarted(CommandResult probe, Reason reason) {
        return probe instanceof NotStarted notStarted && notStarted.reason() == reason;
    }

    /** Whether the name lookup or the jump host failed. That says nothing about the node itself. */
    public boolean isNoWay() {
        return isNotStarted(probe, Reason.NO_WAY);
    }

    /** Whether sshd is temporarily refusing Quiesce's connections. That does not suggest a dead node. */
    public boolean isThrottled() {
        return isNotStarted(probe, Reason.THROTTLED);
    }

    /** Whether the node itself answered. */
    public boolean answers() {
        return NodePresence.of(probe) == NodePresence.UP;
    }

    public boolean isDown() {
        return presence() == NodePresence.DOWN;
    }

    /** Whether the BMC confirms that the node is off. */
    public boolean isProvedOff() {
        return isDown() && power.isPresent();
    }

    /** Whether the node seems off and has no readable BMC to confirm it. */
    public boolean isDownByNetworkAlone() {
        return isDown() && power.isEmpty();
    }

    /** Whether the node counts as down and nothing at all answers at its address. */
    public boolean isOutOfReach() {
        return isDown() && isNotStarted(probe, Reason.UNREACHABLE);
    }

    /** Whether the BMC refused the login. Waiting does not help then. */
    public boolean isLockedOut() {
        return power.orElse(null) instanceof PowerState.PowerUnknown unknown && unknown.loginRefused();
    }

    /** Describes both the network and the power state; empty if the BMC was not asked. */
    public Optional<String> bothSides() {
        return SightingSentences.bothSides(this);
    }

    /** The state of the node, as the end of a sentence: "ovs-m1 is …". */
    public String state() {
        return SightingSentences.state(this);
    }

    /**
     * Explains why the node does not count as down. Call it only if {@link #isDown} is false.
     *
     * @param waited how long ago the node was asked to go down
     */
    public String notDown(Duration waited) {
        return SightingSentences.notDown(this, waited);
    }

    /** Describes a node that does not answer, for the operator. */
    public String silence() {
        return SightingSentences.silence(this);
    }

    /** Describes a node that should be booting and does not answer yet. */
    public String notUp() {
        return SightingSentences.notUp(this);
    }

    /** What is known of a node that does not take part. */
    public enum Away {
        /** A run has shut it down, nobody has seen it on since, and it is down now. */
        SHUT_DOWN,
        /** Like {@link #SHUT_DOWN}, but its BMC or its route does not answer now. */
        PRESUMED_OFF,
        /** Its BMC proves that it is off, and it may have crashed. */
        PROVED_OFF,
        /** It is on or merely silent, and may still be writing. */
        MAY_RUN
    }

    /** @param wasShutDown whether a run has shut the node down, and nobody has seen it on since */
    public Away judgeAway(boolean wasShutDown) {
        if (!mayBeOff(probe) || presence() == NodePresence.UP) {
            return Away.MAY_RUN;
        }
        if (wasShutDown) {
            return isDown() ? Away.SHUT_DOWN : Away.PRESUMED_OFF;
        }
        return isProvedOff() ? Away.PROVED_OFF : Away.MAY_RUN;
    }
}
