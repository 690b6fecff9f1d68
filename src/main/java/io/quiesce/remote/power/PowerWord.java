package io.quiesce.remote.power;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Output;
import io.quiesce.remote.power.PowerState.Towards;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A BMC's answer, as one word on the standard output of its command. */
enum PowerWord {
    ON("on"),
    OFF("off"),
    POWERING_ON("powering-on"),
    POWERING_OFF("powering-off"),
    /** The BMC accepted the request. */
    ACCEPTED("accepted"),
    /** The request was sent, but the protocol does not confirm its arrival. */
    SENT("sent");

    private final String text;

    PowerWord(String text) {
        this.text = text;
    }

    Exited answer() {
        return new Exited(0, Output.of(text + "\n"), Output.EMPTY);
    }

    static Optional<PowerWord> parse(Output out) {
        String answer = out.text().strip();
        return Arrays.stream(values()).filter(word -> word.text.equals(answer)).findFirst();
    }

    /** Returns the power state that this word names; empty for the answer to a change. */
    Optional<PowerState> state() {
        return switch (this) {
            case ON -> Optional.of(new PowerState.On());
            case OFF -> Optional.of(new PowerState.Off());
            case POWERING_ON -> Optional.of(new PowerState.Changing(Towards.ON));
            case POWERING_OFF -> Optional.of(new PowerState.Changing(Towards.OFF));
            case ACCEPTED, SENT -> Optional.empty();
        };
    }

    static String listed(PowerWord... words) {
        return Stream.of(words).map(word -> word.text).collect(Collectors.joining(" or "));
    }
}
