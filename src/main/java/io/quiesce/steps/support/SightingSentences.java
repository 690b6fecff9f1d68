package io.quiesce.steps.support;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Reading;
import io.quiesce.remote.power.PowerState;
import java.time.Duration;
import java.util.Optional;

/** Describes a {@link Sighting} for the operator. */
final class SightingSentences {

    private SightingSentences() {}

    static Optional<String> bothSides(Sighting sighting) {
        return sighting.power().map(state -> network(sighting.probe()) + power(state));
    }

    static String state(Sighting sighting) {
        return switch (sighting.presence()) {
            case DOWN -> bothSides(sighting).map(text -> "down: " + text).orElse("down");
            case UP -> bothSides(sighting).map(text -> "up: " + text).orElse("up");
            case UNKNOWN ->
                "in an unknown state: " + bothSides(sighting).orElseGet(() -> Reading.endingText(sighting.probe()));
        };
    }

    static String notDown(Sighting sighting, Duration waited) {
        String since = Durations.text(waited) + " after the shutdown request";
        Optional<String> bothSides = bothSides(sighting);
        if (bothSides.isPresent()) {
            return bothSides.get() + " (" + since + ")";
        }
        return sighting.presence() == NodePresence.UP
                ? "it still answers " + since
                : "its state is unknown " + since + ": " + Reading.endingText(sighting.probe());
    }

    static String silence(Sighting sighting) {
        return bothSides(sighting).orElseGet(() -> "it does not answer: " + Reading.endingText(sighting.probe()));
    }

    static String notUp(Sighting sighting) {
        return sighting.power().orElse(null) instanceof PowerState.On
                ? "powered on, waiting for SSH (%s)".formatted(network(sighting.probe()))
                : silence(sighting);
    }

    private static String network(CommandResult probe) {
        Reason reason = probe instanceof NotStarted notStarted ? notStarted.reason() : Reason.UNREACHABLE;
        return switch (reason) {
            case REFUSED -> "its SSH port is closed";
            case NO_WAY -> "there is no route to it";
            case SILENT -> "it accepts connections without responding";
            default -> "it cannot be reached";
        };
    }

    private static String power(PowerState state) {
        if (state instanceof PowerState.Off) {
            return " and its power is off";
        }
        if (state instanceof PowerState.On) {
            return ", but it is powered on";
        }
        if (state instanceof PowerState.Changing changing) {
            return changing.towards() == PowerState.Towards.OFF
                    ? ", but its power is not off yet"
                    : ", but it is powering on";
        }
        return ", but its power state could not be read: " + ((PowerState.PowerUnknown) state).why();
    }
}
