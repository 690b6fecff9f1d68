package io.quiesce.steps;

import io.quiesce.basics.Durations;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.NodePresence;
import io.quiesce.command.Reading;
import io.quiesce.power.PowerState;
import java.time.Duration;
import java.util.Optional;

/**
 * The state of a node according to the network and, if readable, its power control. The node is down only if neither
 * source disagrees. A power control that does not answer leaves the state unknown. Pure.
 *
 * @param probe the result of a trivial command
 * @param power the state that the power control reported; empty if there is none to read, or if the node answered
 */
public record Sighting(CommandResult probe, Optional<PowerState> power) {

    public NodePresence presence() {
        if (!mayBeOff(probe) || power.isEmpty()) {
            return NodePresence.of(probe);
        }
        if (power.get() instanceof PowerState.Off) {
            return NodePresence.DOWN;
        }
        return power.get() instanceof PowerState.PowerUnknown ? NodePresence.UNKNOWN : NodePresence.UP;
    }

    /** Whether to ask the power control: the node was silent, or the connection never got as far as the node. */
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

    /** Whether the node itself answered. */
    public boolean answers() {
        return NodePresence.of(probe) == NodePresence.UP;
    }

    public boolean isDown() {
        return presence() == NodePresence.DOWN;
    }

    /** Whether the power control confirms that the node is off. */
    public boolean isProvedOff() {
        return isDown() && power.isPresent();
    }

    /** Whether the node seems off and has no readable power control to confirm it. */
    public boolean isDownByNetworkAlone() {
        return isDown() && power.isEmpty();
    }

    /** Whether the node counts as down and nothing at all answers at its address. */
    public boolean isOutOfReach() {
        return isDown() && isNotStarted(probe, Reason.UNREACHABLE);
    }

    /** Whether the power control refused the login. Waiting does not help then. */
    public boolean isLockedOut() {
        return power.orElse(null) instanceof PowerState.PowerUnknown unknown && unknown.loginRefused();
    }

    /** Describes both the network and the power state; empty if the power control was not asked. */
    public Optional<String> bothSides() {
        return power.map(state -> network() + power(state));
    }

    /** The state of the node, as the end of a sentence: "ovs-m1 is …". */
    public String state() {
        return switch (presence()) {
            case DOWN -> bothSides().map(text -> "down: " + text).orElse("down");
            case UP -> bothSides().map(text -> "up: " + text).orElse("up");
            case UNKNOWN -> "in an unknown state: " + bothSides().orElseGet(() -> Reading.endingText(probe));
        };
    }

    /**
     * Explains why the node does not count as down. Call it only if {@link #isDown} is false.
     *
     * @param waited how long ago the node was asked to go down
     */
    public String notDown(Duration waited) {
        String since = Durations.text(waited) + " after it was asked to go down";
        Optional<String> bothSides = bothSides();
        if (bothSides.isPresent()) {
            return bothSides.get() + " (" + since + ")";
        }
        return presence() == NodePresence.UP
                ? "it still answers " + since
                : "it is not known whether it is down " + since + ": " + Reading.endingText(probe);
    }

    /** Describes a node that does not answer, for the operator. */
    public String silence() {
        return bothSides().orElseGet(() -> "it does not answer: " + Reading.endingText(probe));
    }

    private String network() {
        Reason reason = probe instanceof NotStarted notStarted ? notStarted.reason() : Reason.UNREACHABLE;
        return switch (reason) {
            case REFUSED -> "its port is closed";
            case NO_WAY -> "there is no way to it";
            case SILENT -> "it accepts connections and says nothing";
            default -> "it cannot be reached";
        };
    }

    private static String power(PowerState state) {
        if (state instanceof PowerState.Off) {
            return " and its power is off";
        }
        if (state instanceof PowerState.On) {
            return ", but its power is still on";
        }
        if (state instanceof PowerState.Changing changing) {
            return changing.towards() == PowerState.Towards.OFF
                    ? ", but its power is not off yet"
                    : ", but its power is being switched on";
        }
        return ", but its power state could not be read: " + ((PowerState.PowerUnknown) state).why();
    }
}
